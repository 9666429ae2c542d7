import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** What the scenes share: clients and topics that are removed afterwards, waiting, and the cues that record.mjs follows. */
class Stage {
  static final Duration POLL = Duration.ofMillis(50);
  static final long TIMEOUT_MS = 60_000;
  static final List<Integer> BROKER_1 = List.of(1);
  static final String BOOTSTRAP = "bootstrap.servers";
  static final String SETUP = address("SETUP");
  static final Scanner input = new Scanner(System.in);
  static final Admin setup = Admin.create(Map.of(BOOTSTRAP, SETUP));
  static final Deque<AutoCloseable> cleanups = new ArrayDeque<>();
  static String scene;
  static String listener;

  /** The address of a listener of the first broker. */
  static String address(String listener) {
    return System.getProperty("listener." + listener);
  }

  /** Sends a cue to record.mjs, and waits until it has been carried out. */
  static void cue(String text) {
    System.out.println("cue " + text);
    input.nextLine();
  }

  static void record() {
    cue("record " + scene);
  }

  /** @param settings alternating names and values */
  static Map<String, Object> config(String clientId, Object... settings) {
    var config = new HashMap<String, Object>(Map.of(BOOTSTRAP, address(listener), "client.id", clientId, "enable.metrics.push", false));
    for (var i = 0; i < settings.length; i += 2) config.put((String) settings[i], settings[i + 1]);
    return config;
  }

  static <T extends AutoCloseable> T closeLater(T client) {
    cleanups.push(client);
    return client;
  }

  static KafkaProducer<String, String> producer(String clientId, Object... settings) {
    return closeLater(new KafkaProducer<>(config(clientId, settings), new StringSerializer(), new StringSerializer()));
  }

  static KafkaConsumer<String, String> consumer(String clientId, Object... settings) {
    var config = config(clientId, settings);
    config.putIfAbsent("auto.offset.reset", "earliest");
    return closeLater(new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer()));
  }

  /** A consumer of partition 0 from its beginning, without a group. */
  static KafkaConsumer<String, String> reader(String clientId, String topic, Object... settings) {
    var consumer = consumer(clientId, settings);
    consumer.assign(List.of(new TopicPartition(topic, 0)));
    return consumer;
  }

  /** The offsets that a new consumer gets, up to `last`. */
  static List<Long> readUpTo(long last, String clientId, String topic, Object... settings) throws Exception {
    var offsets = new ArrayList<Long>();
    try (var consumer = reader(clientId, topic, settings)) {
      until("offset " + last, () -> {
        consumer.poll(POLL).forEach(record -> offsets.add(record.offset()));
        return offsets.contains(last);
      });
    }
    return offsets;
  }

  /** A consumer that polls in a thread of its own. */
  static class Poller implements AutoCloseable {
    final List<String> values = new CopyOnWriteArrayList<>();
    final Thread thread;
    volatile int partitions;
    volatile boolean isRunning = true;

    Poller(KafkaConsumer<String, String> consumer) {
      thread = new Thread(() -> {
        while (isRunning) {
          consumer.poll(POLL).forEach(record -> values.add(record.value()));
          partitions = consumer.assignment().size();
        }
      });
      closeLater(this).thread.start();
    }

    void await(String value) throws Exception {
      until(value, () -> values.contains(value));
    }

    public void close() throws InterruptedException {
      isRunning = false;
      thread.join();
    }
  }

  /** @param replicas of every partition, the leader first */
  static void createTopic(String name, int partitions, List<Integer> replicas, Map<String, String> settings) throws Exception {
    var assignments = new HashMap<Integer, List<Integer>>();
    for (var i = 0; i < partitions; i++) assignments.put(i, replicas);
    setup.createTopics(List.of(new NewTopic(name, assignments).configs(settings))).all().get();
    if (!name.startsWith("__")) cleanups.push(() -> setup.deleteTopics(List.of(name)).all().get());
    // Every broker has to learn of it.
    Thread.sleep(1500);
  }

  static void send(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
    producer.send(new ProducerRecord<>(topic, value)).get();
  }

  static void until(String what, Callable<Boolean> isDone) throws Exception {
    for (var deadline = System.currentTimeMillis() + TIMEOUT_MS; !isDone.call(); Thread.sleep(10))
      if (System.currentTimeMillis() > deadline) throw new TimeoutException(scene + " waited in vain for " + what);
  }

  static void expectFailure(Class<? extends Exception> expected, AutoCloseable action) throws Exception {
    try {
      action.close();
    } catch (Exception error) {
      for (Throwable cause = error; cause != null; cause = cause.getCause()) if (expected.isInstance(cause)) return;
      throw error;
    }
    throw new IllegalStateException(scene + " expected " + expected.getSimpleName());
  }
}
