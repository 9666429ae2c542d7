// Writes, reads, commits and moves a leader, then prints what the admin client reports, one fact on each line.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

public class Workload {
  static final String TOPIC = "orders";
  static final List<TopicPartition> PARTITIONS = new ArrayList<>();
  static String brokers;

  static Map<String, Object> config(String clientId, String... pairs) {
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", brokers, "client.id", clientId));
    for (int i = 0; i < pairs.length; i += 2) config.put(pairs[i], pairs[i + 1]);
    return config;
  }

  static void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) Thread.sleep(100);
  }

  static void write(KafkaProducer<String, String> producer, int partition, int count) throws Exception {
    for (int i = 0; i < count; i++) producer.send(new ProducerRecord<>(TOPIC, partition, null, "order")).get();
  }

  static void consume(String group, int member, String isolation) {
    var config = config(group + "-" + member, "group.id", group, "group.protocol", group, "isolation.level", isolation,
        "auto.offset.reset", "earliest", "auto.commit.interval.ms", "200");
    if (group.equals("classic")) config.put("heartbeat.interval.ms", "300");
    new Thread(() -> {
      var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
      consumer.subscribe(List.of(TOPIC));
      while (true) consumer.poll(Duration.ofMillis(100));
    }).start();
  }

  static Map<TopicPartition, Long> ends(Admin admin, IsolationLevel isolation) throws Exception {
    var specs = new HashMap<TopicPartition, OffsetSpec>();
    for (var partition : PARTITIONS) specs.put(partition, OffsetSpec.latest());
    var ends = new HashMap<TopicPartition, Long>();
    admin.listOffsets(specs, new ListOffsetsOptions(isolation)).all().get().forEach((p, info) -> ends.put(p, info.offset()));
    return ends;
  }

  static Map<TopicPartition, Long> commits(Admin admin, String group) throws Exception {
    var commits = new HashMap<TopicPartition, Long>();
    admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().forEach((p, at) -> commits.put(p, at.offset()));
    return commits;
  }

  static List<TopicPartitionInfo> partitions(Admin admin) throws Exception {
    return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions();
  }

  static ConsumerGroupDescription group(Admin admin, String name) throws Exception {
    return admin.describeConsumerGroups(List.of(name)).all().get().get(name);
  }

  static void run(Admin admin) throws Exception {
    var replicas = Map.of(0, List.of(1, 2), 1, List.of(2, 1), 2, List.of(1, 2), 3, List.of(2, 1));
    for (int i = 0; i < replicas.size(); i++) PARTITIONS.add(new TopicPartition(TOPIC, i));
    admin.createTopics(List.of(new NewTopic(TOPIC, replicas))).all().get();
    var plain = new KafkaProducer<>(config("plain"), new StringSerializer(), new StringSerializer());
    for (int i = 0; i < PARTITIONS.size(); i++) write(plain, i, 2 + i);
    for (int member = 1; member <= 2; member++) {
      consume("classic", member, "read_uncommitted");
      consume("consumer", member, "read_committed");
    }

    var moved = PARTITIONS.get(0);
    admin.alterPartitionReassignments(Map.of(moved, Optional.of(new NewPartitionReassignment(List.of(2, 1))))).all().get();
    await(() -> partitions(admin).get(0).replicas().get(0).id() == 2);
    admin.electLeaders(ElectionType.PREFERRED, Set.of(moved)).partitions().get();
    await(() -> partitions(admin).get(0).leader().id() == 2);
    write(plain, 0, 2);

    // One transaction commits, one aborts, and one stays open.
    var till = new KafkaProducer<>(config("till", "transactional.id", "till", "transaction.timeout.ms", "600000"),
        new StringSerializer(), new StringSerializer());
    till.initTransactions();
    for (int round = 1; round <= 3; round++) {
      till.beginTransaction();
      write(till, round, 2);
      till.sendOffsetsToTransaction(Map.of(moved, new OffsetAndMetadata(round)), new ConsumerGroupMetadata("copier"));
      if (round == 1) till.commitTransaction();
      if (round == 2) till.abortTransaction();
    }

    for (var name : List.of("classic", "consumer")) {
      var isolation = name.equals("classic") ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED;
      await(() -> commits(admin, name).equals(ends(admin, isolation)) && group(admin, name).groupState() == GroupState.STABLE
          && group(admin, name).members().stream().filter(m -> m.assignment().topicPartitions().size() == 2).count() == 2);
    }
  }

  static void report(Admin admin) throws Exception {
    for (var info : partitions(admin))
      System.out.printf("fact leader %s-%d %d%n", TOPIC, info.partition(), info.leader().id());
    ends(admin, IsolationLevel.READ_UNCOMMITTED).forEach((p, end) -> System.out.printf("fact high-watermark %s %d%n", p, end));
    ends(admin, IsolationLevel.READ_COMMITTED).forEach((p, end) -> System.out.printf("fact last-stable-offset %s %d%n", p, end));
    for (var name : List.of("classic", "consumer", "copier"))
      commits(admin, name).forEach((p, offset) -> System.out.printf("fact committed %s %s %d%n", name, p, offset));
    for (var name : List.of("classic", "consumer")) {
      System.out.printf("fact group %s %s%n", name, group(admin, name).groupState());
      for (var member : group(admin, name).members())
        for (var p : member.assignment().topicPartitions()) System.out.printf("fact owner %s %s %s%n", name, p, member.consumerId());
    }
    var transaction = admin.describeTransactions(List.of("till")).description("till").get();
    System.out.printf("fact transaction till %s %d %d%n", transaction.state(), transaction.producerId(), transaction.producerEpoch());
  }

  public static void main(String[] arguments) {
    brokers = arguments[0];
    int status = 1;
    try {
      var admin = Admin.create(config("admin"));
      run(admin);
      report(admin);
      status = 0;
    } catch (Exception e) {
      e.printStackTrace();
    } finally {
      // Without closing the consumers, so that they stay in their groups.
      System.out.flush();
      Runtime.getRuntime().halt(status);
    }
  }
}
