import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.StringDeserializer;

/** What the clients do in each story. Arguments: `SCENE=LISTENER`. A scene prepares the cluster, then calls `record()`. */
public class Scenes extends Stage {
  static final String PASSWORD = "throwaway";

  public static void main(String[] args) {
    try {
      if (setup.describeCluster().nodes().get().size() > 1) startCoordinators();
      for (var argument : args) {
        scene = argument.split("=")[0];
        listener = argument.split("=")[1];
        play();
        cue("stop");
        cleanUp();
      }
    } catch (Throwable error) {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }

  static void play() throws Exception {
    switch (scene) {
      case "replication" -> replication();
      case "retry-idempotent" -> retry(true);
      case "retry-duplicate" -> retry(false);
      case "group-eager" -> classicGroup(RangeAssignor.class);
      case "group-cooperative" -> classicGroup(CooperativeStickyAssignor.class);
      case "group-kip848" -> group("group.protocol", "consumer");
      case "transaction" -> transaction();
      case "leader-change" -> leaderChange();
      case "kraft" -> kraft();
      case "share-group" -> shareGroup();
      case "sasl-plain" -> sasl("PLAIN", "plain.PlainLoginModule");
      case "sasl-scram" -> sasl("SCRAM-SHA-256", "scram.ScramLoginModule");
      case "compaction" -> compaction();
      case "bootstrap" -> ProducerScenes.bootstrap();
      case "batching" -> ProducerScenes.batching();
      case "crash-acks-1" -> ProducerScenes.crash("1");
      case "crash-acks-all" -> ProducerScenes.crash("all");
      case "lag" -> ConsumerScenes.lag();
      case "evicted-poll" -> ConsumerScenes.pollInterval();
      case "evicted-session" -> ConsumerScenes.sessionTimeout();
      default -> throw new IllegalArgumentException("No such scene: " + scene);
    }
  }

  static void cleanUp() throws Exception {
    while (!cleanups.isEmpty()) cleanups.pop().close();
  }

  /** Broker 2 coordinates everything, and without replicas adds no fetches. A first use is slow and gets errors, so it happens here. */
  static void startCoordinators() throws Exception {
    listener = "SETUP";
    for (var name : List.of("__consumer_offsets", "__transaction_state", "__share_group_state"))
      createTopic(name, 1, List.of(2), Map.of());
    createTopic("warm-up", 1, BROKER_1, Map.of());
    var producer = producer("warm-up", "transactional.id", "warm-up");
    producer.initTransactions();
    producer.beginTransaction();
    send(producer, "warm-up", "first");
    producer.commitTransaction();
    for (var protocol : List.of("classic", "consumer")) {
      var consumer = consumer("warm-up", "group.id", protocol, "group.protocol", protocol);
      consumer.subscribe(List.of("warm-up"));
      new Poller(consumer).await("first");
    }
    cleanUp();
  }

  static void replication() throws Exception {
    // The followers' first fetches belong to the story.
    record();
    createTopic("orders", 1, List.of(1, 2, 3), Map.of("min.insync.replicas", "2"));
    // A follower whose first fetch comes too early waits a second before the next.
    Thread.sleep(1200);
    var shipping = new Poller(reader("shipping", "orders", "fetch.max.wait.ms", 5000));
    var checkout = producer("checkout");
    checkout.partitionsFor("orders");
    Thread.sleep(1200);
    sendToSlowFollowers(checkout, "order-1001");
    shipping.await("order-1001");
    var hasty = producer("checkout", "acks", "1");
    hasty.partitionsFor("orders");
    Thread.sleep(1200);
    sendToSlowFollowers(hasty, "order-1002");
    shipping.await("order-1002");
  }

  /** On one machine the followers race each other. Pausing them fixes the order, and shows what is waited for. */
  static void sendToSlowFollowers(KafkaProducer<String, String> producer, String value) throws Exception {
    cue("signal 2 SIGSTOP");
    cue("signal 3 SIGSTOP");
    var stored = producer.send(new ProducerRecord<>("orders", value));
    for (var follower : List.of(2, 3)) {
      Thread.sleep(150);
      cue("signal " + follower + " SIGCONT");
    }
    stored.get();
  }

  static void retry(boolean isIdempotent) throws Exception {
    createTopic("orders", 1, BROKER_1, Map.of());
    // The first InitProducerId of a broker fails while it fetches a block of ids.
    createTopic("warm-up", 1, BROKER_1, Map.of());
    send(producer("warm-up", BOOTSTRAP, SETUP), "warm-up", "first");
    record();
    var checkout = producer("checkout", "enable.idempotence", isIdempotent);
    cue("lose-produce-response");
    send(checkout, "orders", "order-1001");
    send(checkout, "orders", "order-1002");
    readUpTo(isIdempotent ? 1 : 2, "shipping", "orders", BOOTSTRAP, address("CLIENT"));
  }

  static void classicGroup(Class<?> assignor) throws Exception {
    group("group.protocol", "classic", "partition.assignment.strategy", assignor.getName(), "heartbeat.interval.ms", 1000);
  }

  static void group(Object... protocol) throws Exception {
    createTopic("orders", 3, BROKER_1, Map.of());
    cleanups.push(() -> setup.deleteConsumerGroups(List.of("shipping")).all().get());
    var checkout = producer("checkout", BOOTSTRAP, SETUP);
    for (var i = 0; i < 3; i++) checkout.send(new ProducerRecord<>("orders", i, null, "order-100" + (1 + i))).get();
    record();
    var first = member("shipping-1", protocol);
    until("three records", () -> first.values.size() == 3);
    Thread.sleep(1200);
    var second = member("shipping-2", protocol);
    until("the rebalance", () -> first.partitions == 2 && second.partitions == 1);
    Thread.sleep(700);
    for (var i = 0; i < 3; i++) checkout.send(new ProducerRecord<>("orders", i, null, "order-100" + (4 + i)));
    until("six records", () -> first.values.size() + second.values.size() == 6);
  }

  static Poller member(String clientId, Object... protocol) {
    // The only commits are then those that a rebalance causes.
    var settings = new ArrayList<Object>(List.of("group.id", "shipping", "auto.commit.interval.ms", 600_000));
    settings.addAll(List.of(protocol));
    var consumer = consumer(clientId, settings.toArray());
    consumer.subscribe(List.of("orders"));
    return new Poller(consumer);
  }

  static void transaction() throws Exception {
    var topic = "payments";
    createTopic(topic, 1, BROKER_1, Map.of());
    record();
    var ledger = new Poller(reader("ledger", topic, "isolation.level", "read_committed"));
    var old = producer("teller-1", "transactional.id", "teller", "linger.ms", 1000);
    old.initTransactions();
    write(old, "debit alice 30", "credit bob 30");
    Thread.sleep(1500);
    old.commitTransaction();
    ledger.await("credit bob 30");
    write(old, "debit alice 900");
    old.abortTransaction();
    Thread.sleep(1000);
    write(old, "debit carol 50");
    Thread.sleep(1000);
    var successor = producer("teller-2", "transactional.id", "teller", "linger.ms", 1000);
    successor.initTransactions();
    expectFailure(InvalidProducerEpochException.class, () -> send(old, topic, "credit dave 50"));
    expectFailure(ProducerFencedException.class, old::abortTransaction);
    write(successor, "debit carol 50", "credit dave 50");
    successor.commitTransaction();
    ledger.await("credit dave 50");
    System.out.println("ledger got " + ledger.values);
  }

  /** Begins a transaction with one batch. */
  static void write(KafkaProducer<String, String> producer, String... values) {
    producer.beginTransaction();
    for (var value : values) producer.send(new ProducerRecord<>("payments", value));
    producer.flush();
  }

  static void leaderChange() throws Exception {
    var partition = new TopicPartition("orders", 0);
    createTopic("orders", 1, List.of(1, 2, 3), Map.of());
    // The same replicas in another order: broker 1 still leads, but broker 2 is preferred.
    setup.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(2, 1, 3))))).all().get();
    Thread.sleep(1500);
    record();
    var checkout = producer("checkout");
    send(checkout, "orders", "order-1001");
    var shipping = new Poller(reader("shipping", "orders", "fetch.max.wait.ms", 5000));
    shipping.await("order-1001");
    closeLater(Admin.create(config("operator"))).electLeaders(ElectionType.PREFERRED, Set.of(partition)).all().get();
    Thread.sleep(1500);
    send(checkout, "orders", "order-1002");
    shipping.await("order-1002");
  }

  /** Nodes 1 to 3 are controllers, node 4 is the broker. */
  static void kraft() throws Exception {
    setup.createTopics(List.of(new NewTopic("warm-up", 1, (short) 1))).all().get();
    setup.deleteTopics(List.of("warm-up")).all().get();
    Thread.sleep(1500);
    record();
    var operator = closeLater(Admin.create(config("operator")));
    var leader = operator.describeMetadataQuorum().quorumInfo().get().leaderId();
    Thread.sleep(1300);
    cue("signal " + leader + " SIGTERM");
    until("a new leader", () -> setup.describeMetadataQuorum().quorumInfo().get().leaderId() != leader);
    Thread.sleep(1500);
    operator.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    Thread.sleep(500);
    operator.describeTopics(List.of("orders")).allTopicNames().get();
  }

  static void shareGroup() throws Exception {
    var topic = "emails";
    createTopic(topic, 1, BROKER_1, Map.of());
    var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
    setup.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "mailers"), List.of(earliest))).all().get();
    record();
    var signup = producer("signup", "linger.ms", 1000);
    for (var value : List.of("ann@example.com", "bob@example.org", "not-an-address")) signup.send(new ProducerRecord<>(topic, value));
    signup.flush();
    var first = shareConsumer("mailer-1", topic);
    var three = acquire(first);
    var second = shareConsumer("mailer-2", topic);
    send(signup, topic, "eve@example.com");
    acknowledge(second, acquire(second), AcknowledgeType.ACCEPT);
    Thread.sleep(300);
    acknowledge(first, three, AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT);
    acknowledge(second, acquire(second), AcknowledgeType.ACCEPT);
  }

  static KafkaShareConsumer<String, String> shareConsumer(String clientId, String topic) {
    var config = config(clientId, "group.id", "mailers", "share.acknowledgement.mode", "explicit");
    var consumer = closeLater(new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer()));
    consumer.subscribe(List.of(topic));
    return consumer;
  }

  static List<ConsumerRecord<String, String>> acquire(KafkaShareConsumer<String, String> consumer) {
    var records = new ArrayList<ConsumerRecord<String, String>>();
    // One long poll: between short ones, a further ShareFetch can slip out and take the other member's record.
    consumer.poll(Duration.ofMillis(TIMEOUT_MS)).forEach(records::add);
    return records;
  }

  static void acknowledge(KafkaShareConsumer<String, String> consumer, List<ConsumerRecord<String, String>> records, AcknowledgeType... types) {
    if (records.size() != types.length) throw new IllegalStateException("Unexpected records: " + records);
    for (var i = 0; i < types.length; i++) consumer.acknowledge(records.get(i), types[i]);
    consumer.commitSync();
  }

  static void sasl(String mechanism, String module) throws Exception {
    var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    setup.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", scram, PASSWORD))).all().get();
    createTopic("orders", 1, BROKER_1, Map.of());
    record();
    send(login("checkout", mechanism, module, PASSWORD), "orders", "order-1001");
    try (var mistaken = login("billing", mechanism, module, "thowaway")) {
      expectFailure(SaslAuthenticationException.class, () -> mistaken.partitionsFor("orders"));
    }
  }

  static KafkaProducer<String, String> login(String clientId, String mechanism, String module, String password) {
    var jaas = "org.apache.kafka.common.security.%s required username=\"alice\" password=\"%s\";".formatted(module, password);
    return producer(clientId, "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism, "sasl.jaas.config", jaas,
        "enable.idempotence", false, "reconnect.backoff.ms", 1000, "reconnect.backoff.max.ms", 1000);
  }

  static void compaction() throws Exception {
    var topic = "prices";
    createTopic(topic, 1, BROKER_1,
        Map.of("cleanup.policy", "compact", "segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01", "delete.retention.ms", "4000"));
    record();
    var pricing = producer("pricing", "linger.ms", 1000);
    String[][] prices = {{"apple", "1.20"}, {"pear", "0.90"}, {"apple", "1.35"}, {"plum", "2.10"}, {"pear", null}, {"fig", "3.00"}};
    for (var price : prices) {
      pricing.send(new ProducerRecord<>(topic, price[0], price[1]));
      Thread.sleep(5);
    }
    pricing.flush();
    readUpTo(5, "shop-1", topic);
    // A record that comes later than segment.ms starts a new segment, and the cleaner may take the old one.
    Thread.sleep(1200);
    pricing.send(new ProducerRecord<>(topic, "fig", "3.20"));
    pricing.flush();
    until("the cleaner", () -> !readUpTo(6, "setup", topic, BOOTSTRAP, SETUP).contains(0L));
    readUpTo(6, "shop-2", topic);
    Thread.sleep(4200);
    pricing.send(new ProducerRecord<>(topic, "kiwi", "0.60"));
    pricing.flush();
    until("the tombstone to go", () -> !readUpTo(7, "setup", topic, BOOTSTRAP, SETUP).contains(4L));
    readUpTo(7, "shop-3", topic);
  }
}
