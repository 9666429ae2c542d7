import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;

/** The scenes about a consumer that commits by itself: where it starts, how it lags, and how it loses its place in the group. */
class ConsumerScenes extends Stage {
  static final String TOPIC = "orders";
  static final String GROUP = "shipping";
  static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

  static void prepare() throws Exception {
    createTopic(TOPIC, 1, BROKER_1, Map.of());
    cleanups.push(() -> setup.deleteConsumerGroups(List.of(GROUP)).all().get());
  }

  static KafkaConsumer<String, String> member(String clientId, Object... more) {
    var settings = new ArrayList<Object>(
        List.of("group.id", GROUP, "group.protocol", "classic", "enable.auto.commit", false, "heartbeat.interval.ms", 1000));
    settings.addAll(List.of(more));
    var consumer = consumer(clientId, settings.toArray());
    consumer.subscribe(List.of(TOPIC));
    return consumer;
  }

  /** Writes the orders from `first` to `last` as one batch. */
  static void write(KafkaProducer<String, String> producer, int first, int last) {
    for (var order = first; order <= last; order++) producer.send(new ProducerRecord<>(TOPIC, "order-" + order));
    producer.flush();
  }

  /** Polls until records come, and returns their number. */
  static int receive(KafkaConsumer<String, String> consumer) throws Exception {
    var count = new int[1];
    until("records", () -> (count[0] = consumer.poll(POLL).count()) > 0);
    return count[0];
  }

  static void pollFor(KafkaConsumer<String, String> consumer, long milliseconds) {
    for (var end = System.currentTimeMillis() + milliseconds; System.currentTimeMillis() < end;) consumer.poll(POLL);
  }

  static void awaitPartition(KafkaConsumer<String, String> consumer) throws Exception {
    until("the partition", () -> consumer.poll(POLL).isEmpty() && !consumer.assignment().isEmpty());
    consumer.position(PARTITION);
  }

  static void lag() throws Exception {
    prepare();
    record();
    var checkout = producer("checkout", "linger.ms", 1000);
    write(checkout, 1001, 1003);
    try (var shipping = member("shipping", "auto.offset.reset", "latest")) {
      awaitPartition(shipping);
      pollFor(shipping, 3000);
    }
    try (var shipping = member("shipping")) {
      receive(shipping);
      shipping.commitSync();
      write(checkout, 1004, 1005);
      receive(shipping);
      // The consumer has sent its next Fetch already, which must come back empty.
      Thread.sleep(2000);
      write(checkout, 1006, 1007);
      var operator = closeLater(Admin.create(config("operator")));
      operator.listConsumerGroupOffsets(GROUP).all().get();
      operator.listOffsets(Map.of(PARTITION, OffsetSpec.latest())).all().get();
    }
    try (var shipping = member("shipping")) {
      receive(shipping);
      shipping.commitSync();
    }
    write(checkout, 1008, 1008);
    write(checkout, 1009, 1009);
    setup.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(8))).all().get();
    receive(member("shipping"));
  }

  static void pollInterval() throws Exception {
    prepare();
    write(producer("checkout", BOOTSTRAP, SETUP, "linger.ms", 1000), 1001, 1005);
    setup.alterConsumerGroupOffsets(GROUP, Map.of(PARTITION, new OffsetAndMetadata(0))).all().get();
    record();
    try (var shipping = member("shipping", "max.poll.interval.ms", 3000)) {
      Thread.sleep(1000L * receive(shipping));
      expectFailure(CommitFailedException.class, shipping::commitSync);
      receive(shipping);
    }
    var shipping = member("shipping", "max.poll.interval.ms", 3000, "max.poll.records", 1);
    for (var i = 0; i < 5; i++) {
      Thread.sleep(1000L * receive(shipping));
      shipping.commitSync();
    }
  }

  /** The assignor sorts the members by their ids, so the only partition goes to shipping-1 whenever it is a member. */
  static void sessionTimeout() throws Exception {
    prepare();
    var checkout = producer("checkout", BOOTSTRAP, SETUP);
    record();
    // It commits only before a rebalance.
    var spare = new Poller(member("shipping-2", "enable.auto.commit", true, "auto.commit.interval.ms", 600_000));
    until("the first member", () -> spare.partitions == 1);
    try (var first = member("shipping-1", "session.timeout.ms", 6000)) {
      receiveOrder(first, checkout, 1001);
      synchronized (heartbeatLock(first)) {
        Thread.sleep(9000);
        spare.await("order-1001");
        expectFailure(CommitFailedException.class, first::commitSync);
      }
    }
    var patient = member("shipping-1");
    receiveOrder(patient, checkout, 1002);
    synchronized (heartbeatLock(patient)) {
      Thread.sleep(9000);
      patient.commitSync();
    }
  }

  static void receiveOrder(KafkaConsumer<String, String> consumer, KafkaProducer<String, String> producer, int order) throws Exception {
    awaitPartition(consumer);
    write(producer, order, order);
    receive(consumer);
    // Time for a heartbeat.
    Thread.sleep(1500);
  }

  /**
   * Holding this lock stops the heartbeat thread, as a pause of the process would. After a real pause, the commit and
   * the next heartbeat would race.
   */
  static Object heartbeatLock(KafkaConsumer<String, String> consumer) throws Exception {
    Object owner = consumer;
    for (var name : List.of("delegate", "coordinator")) {
      var field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      owner = field.get(owner);
    }
    return owner;
  }
}
