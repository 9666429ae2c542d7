import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** Kafka's Java clients in the roles of the incidents. clients.mjs describes the arguments. */
public class Client {
  static final Map<String, String> options = new HashMap<>();
  static final Map<String, Object> config = new HashMap<>();
  static volatile boolean running = true;
  static volatile boolean isReady;
  static String topic;

  public static void main(String[] args) throws Exception {
    for (var i = 1; i < args.length; i++) {
      var pair = args[i].split("=", 2);
      if (pair[0].contains(".") || pair[0].equals("acks")) config.put(pair[0], pair[1]);
      else options.put(pair[0], pair[1]);
    }
    topic = options.get("topic");
    config.put("bootstrap.servers", options.get("brokers"));
    config.put("client.id", options.get("client"));
    var watch = new Thread(() -> {
      new Scanner(System.in).hasNext();
      running = false;
    });
    watch.setDaemon(true);
    watch.start();
    switch (args[0]) {
      case "produce" -> produce();
      case "consume" -> consume();
      case "share" -> share();
      case "streams" -> streams();
      case "watch-offsets" -> watchOffsets();
      default -> throw new IllegalArgumentException("No such role: " + args[0]);
    }
  }

  static void ready() {
    if (!isReady) System.out.println("ready");
    isReady = true;
  }

  static long number(String name, long otherwise) {
    return options.containsKey(name) ? Long.parseLong(options.get(name)) : otherwise;
  }

  /** The partitions get records in turn. `transactionMs`: how long each transaction lasts. */
  static void produce() throws Exception {
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      var transactionMs = number("transactionMs", 0);
      if (transactionMs > 0) {
        producer.initTransactions();
        producer.beginTransaction();
      }
      var partitions = producer.partitionsFor(topic).size();
      var began = System.currentTimeMillis();
      for (var i = 0; running; i++) {
        producer.send(new ProducerRecord<>(topic, i % partitions, "key-" + i % (partitions * 4), "item-" + i), (stored, error) -> {
          if (error == null) ready();
          else System.out.println(error);
        });
        Thread.sleep(1000 / number("rate", 3));
        if (transactionMs > 0 && System.currentTimeMillis() - began >= transactionMs) {
          producer.commitTransaction();
          producer.beginTransaction();
          began = System.currentTimeMillis();
        }
      }
    }
  }

  /**
   * `workMs`: for each record. `pollMs`, `pauseMs`: in and after each poll. `poison`: an offset that always fails.
   * `commit`: after each `batch`, or after every `poll`; the `end` of the log after each batch; or `skip` to it too.
   */
  static void consume() throws Exception {
    config.put("group.id", options.get("group"));
    config.putIfAbsent("auto.offset.reset", "earliest");
    var commit = options.getOrDefault("commit", "");
    if (!commit.isEmpty()) config.put("enable.auto.commit", "false");
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic.split(",")));
      while (running) {
        var records = consumer.poll(Duration.ofMillis(number("pollMs", 100)));
        Thread.sleep(number("pauseMs", 0));
        if (!consumer.assignment().isEmpty()) ready();
        for (var record : records) {
          if (record.offset() == number("poison", -1)) {
            Thread.sleep(500);
            consumer.seek(new TopicPartition(topic, record.partition()), record.offset());
            break;
          }
          Thread.sleep(number("workMs", 0));
          System.out.println("offset " + record.offset());
        }
        if (!records.isEmpty() && (commit.equals("end") || commit.equals("skip")))
          consumer.endOffsets(consumer.assignment()).forEach((partition, end) -> {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(end)));
            if (commit.equals("skip")) consumer.seek(partition, end);
          });
        try {
          if (commit.equals("poll") || commit.equals("batch") && !records.isEmpty()) consumer.commitSync();
        } catch (CommitFailedException | org.apache.kafka.common.errors.RebalanceInProgressException e) {
          System.out.println(e);
        }
      }
    }
  }

  static void share() {
    config.put("group.id", options.get("group"));
    try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (running) if (!consumer.poll(Duration.ofMillis(500)).isEmpty()) ready();
    }
  }

  /** Counts the records of each key into the topic `output`. */
  static void streams() throws Exception {
    config.put("application.id", options.get("group"));
    config.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    config.put("state.dir", java.nio.file.Files.createTempDirectory("streams").toString());
    var builder = new StreamsBuilder();
    builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String())).groupByKey().count().toStream()
        .peek((key, count) -> ready()).to(options.get("output"), Produced.with(Serdes.String(), Serdes.Long()));
    try (var streams = new KafkaStreams(builder.build(), new StreamsConfig(config))) {
      streams.start();
      while (running) Thread.sleep(100);
    }
  }

  /** A lag monitor that hardly pauses. The admin client looks up the coordinator for each call. */
  static void watchOffsets() throws Exception {
    try (var admin = Admin.create(config)) {
      while (running) {
        admin.listConsumerGroupOffsets(options.get("group")).all().get();
        ready();
        Thread.sleep(10);
      }
    }
  }
}
