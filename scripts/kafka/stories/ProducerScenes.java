import java.util.*;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.*;

/** The scenes about a record's way to a broker: a wrong address, batches and partitions, and a leader that crashes. */
class ProducerScenes extends Stage {
  static final String TOPIC = "orders";

  static void bootstrap() throws Exception {
    createTopic(TOPIC, 1, BROKER_1, Map.of());
    cue("advertise UNUSED");
    record();
    try (var checkout = impatientProducer()) {
      expectFailure(TimeoutException.class, () -> send(checkout, TOPIC, "order-1001"));
    }
    cue("advertise CLIENT");
    until("the leader", () -> partition().leader() != null);
    send(impatientProducer(), TOPIC, "order-1001");
  }

  /** Without idempotence, because InitProducerId would race with Metadata for the bootstrap connection. */
  static KafkaProducer<String, String> impatientProducer() {
    return producer("checkout", "enable.idempotence", false, "request.timeout.ms", 4000, "delivery.timeout.ms", 5000,
        "reconnect.backoff.ms", 1000, "retry.backoff.ms", 1000);
  }

  static TopicPartitionInfo partition() throws Exception {
    return setup.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions().get(0);
  }

  static void batching() throws Exception {
    createTopic(TOPIC, 3, BROKER_1, Map.of("max.message.bytes", "2000"));
    record();
    var hasty = readyProducer("linger.ms", 0);
    for (var order = 1001; order <= 1003; order++) {
      send(hasty, TOPIC, "order-" + order);
      Thread.sleep(100);
    }
    var patient = readyProducer("linger.ms", 1000);
    Future<RecordMetadata> last = null;
    for (var order = 1004; order <= 1006; order++) {
      last = patient.send(new ProducerRecord<>(TOPIC, "order-" + order));
      Thread.sleep(100);
    }
    last.get();
    fillBatches(readyProducer("linger.ms", 60_000, "batch.size", 250));
    sendWithKeys(patient, 2001);
    setup.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(4))).all().get();
    Thread.sleep(1500);
    var restarted = readyProducer("linger.ms", 1000);
    sendWithKeys(restarted, 3001);
    sendTooLarge(restarted);
  }

  /** A producer that has its metadata and its id, so that nothing but its settings delays a record. */
  static KafkaProducer<String, String> readyProducer(Object... settings) throws Exception {
    var producer = producer("checkout", settings);
    producer.partitionsFor(TOPIC);
    Thread.sleep(1500);
    return producer;
  }

  /** Sends until a few records have gone to a second partition: the producer may draw the same one again. */
  static void fillBatches(KafkaProducer<String, String> producer) throws Exception {
    var partitions = Collections.synchronizedSet(new HashSet<Integer>());
    for (int order = 1007, remaining = 3; remaining > 0; order++) {
      if (partitions.size() > 1) remaining--;
      producer.send(new ProducerRecord<>(TOPIC, "order-" + order), (stored, error) -> partitions.add(stored.partition()));
      Thread.sleep(30);
    }
    producer.flush();
  }

  static void sendWithKeys(KafkaProducer<String, String> producer, int order) {
    for (var key : List.of("alice", "carol", "alice")) producer.send(new ProducerRecord<>(TOPIC, key, "order-" + order++));
    producer.flush();
  }

  static void sendTooLarge(KafkaProducer<String, String> producer) throws Exception {
    var large = new ProducerRecord<>(TOPIC, "scan", "x".repeat(3000));
    expectFailure(RecordTooLargeException.class, () -> producer.send(large).get());
    var limit = new AlterConfigOp(new ConfigEntry("max.message.bytes", "4000"), AlterConfigOp.OpType.SET);
    setup.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(limit))).all().get();
    Thread.sleep(1500);
    producer.send(large).get();
    expectFailure(RecordTooLargeException.class, () -> producer.send(new ProducerRecord<>(TOPIC, "video", "x".repeat(2_000_000))).get());
    producer.send(new ProducerRecord<>(TOPIC, "alice", "order-4001")).get();
  }

  /** Broker 3 leads and crashes, because broker 1 is the controller too. */
  static void crash(String acks) throws Exception {
    var followers = List.of(2, 1);
    // The followers' first fetches belong to the recording.
    Thread.sleep(1500);
    record();
    createTopic(TOPIC, 1, List.of(3, 2, 1), Map.of("min.insync.replicas", "2"));
    Thread.sleep(1200);
    var checkout = producer("checkout", "acks", acks, "reconnect.backoff.ms", 1000, "retry.backoff.ms", 1000);
    send(checkout, TOPIC, "order-1001");
    readUpTo(0, "setup", TOPIC, BOOTSTRAP, SETUP);
    Thread.sleep(1000);
    for (var follower : followers) cue("signal " + follower + " SIGSTOP");
    // A Fetch that is still waiting at the leader would take the record along.
    Thread.sleep(1500);
    var second = checkout.send(new ProducerRecord<>(TOPIC, "order-1002"));
    if (acks.equals("1")) second.get();
    Thread.sleep(700);
    cue("signal 3 SIGKILL");
    for (var follower : followers) cue("signal " + follower + " SIGCONT");
    until("a new leader", () -> partition().leader().id() == 2);
    second.get();
    send(checkout, TOPIC, "order-1003");
    cue("restart 3");
    until("a full ISR", () -> partition().isr().size() == 3);
    Thread.sleep(1500);
    readUpTo(acks.equals("1") ? 1 : 2, "shipping", TOPIC);
  }
}
