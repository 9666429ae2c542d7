import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sessions of the Java client, for recording. Arguments: the address of a broker and the name of a session. */
public class Clients {
  static String broker;

  public static void main(String[] args) throws Exception {
    broker = args[0];
    switch (args[1]) {
      case "produce" -> produce();
      case "group-classic" -> group("classic");
      case "group-consumer" -> group("consumer");
      case "transaction" -> transaction();
      case "share" -> share();
      case "admin" -> admin();
      case "replicas" -> replicas();
      default -> throw new IllegalArgumentException(args[1]);
    }
  }

  /** One batch with each codec: headers, a null key, a null value. */
  static void produce() throws Exception {
    for (var codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
      try (var producer = producer(Map.of("client.id", "produce-" + codec, "compression.type", codec, "linger.ms", 1000))) {
        producer.send(new ProducerRecord<>("codecs", 0, 1700000000000L, "key", "value ".repeat(20),
            List.of(new RecordHeader("trace", new byte[] {1, 2}), new RecordHeader("empty", null))));
        producer.send(new ProducerRecord<>("codecs", 0, 1700000000001L, null, "no key"));
        producer.send(new ProducerRecord<>("codecs", 0, 1700000000002L, "no value", (String) null));
        producer.flush();
      }
    }
  }

  /** A second member joins, the partitions are divided again, both read and leave. */
  static void group(String protocol) throws Exception {
    try (var admin = admin(protocol)) {
      admin.createTopics(List.of(new NewTopic("to-" + protocol, 2, (short) 1))).all().get();
    }
    try (var producer = producer(Map.of("client.id", "for-" + protocol))) {
      for (var partition : List.of(0, 1)) producer.send(new ProducerRecord<>("to-" + protocol, partition, "key", "value")).get();
    }
    try (var first = consumer(protocol, "first"); var second = consumer(protocol, "second")) {
      first.subscribe(List.of("to-" + protocol));
      while (first.assignment().size() < 2) first.poll(Duration.ofMillis(100));
      second.subscribe(List.of("to-" + protocol));
      while (first.assignment().size() != 1 || second.assignment().size() != 1) {
        first.poll(Duration.ofMillis(100));
        second.poll(Duration.ofMillis(100));
      }
      first.commitSync();
      second.commitSync();
    }
  }

  /** One transaction with the offsets of a group is committed, one is aborted, and both are read. */
  static void transaction() throws Exception {
    try (var producer = producer(Map.of("client.id", "payer", "transactional.id", "payments"))) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("payments", 0, "order-1", "paid"));
      try (var consumer = consumer("classic", "reader")) {
        producer.sendOffsetsToTransaction(Map.of(new TopicPartition("payments", 0), new OffsetAndMetadata(1, "seen")),
            consumer.groupMetadata());
      }
      producer.commitTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("payments", 0, "order-2", "paid"));
      producer.flush();
      producer.abortTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("payments", 0, "order-3", "paid"));
      producer.commitTransaction();
    }
    try (var consumer = consumer("classic", "auditor")) {
      var partition = new TopicPartition("payments", 0);
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      for (var read = 0; read < 2; ) read += consumer.poll(Duration.ofMillis(100)).count();
    }
  }

  /** A share group reads a record, releases it, reads it again and accepts it. */
  static void share() throws Exception {
    try (var admin = admin("share")) {
      admin.createTopics(List.of(new NewTopic("shared", 1, (short) 1))).all().get();
      var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
      var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
      admin.incrementalAlterConfigs(Map.of(group, List.of(earliest))).all().get();
    }
    try (var producer = producer(Map.of("client.id", "for-share"))) {
      producer.send(new ProducerRecord<>("shared", "key", "job")).get();
    }
    try (var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", broker, "client.id", "worker", "group.id",
        "workers", "share.acknowledgement.mode", "explicit"), new StringDeserializer(), new StringDeserializer())) {
      worker.subscribe(List.of("shared"));
      for (var type : List.of(AcknowledgeType.RELEASE, AcknowledgeType.ACCEPT)) {
        var jobs = worker.poll(Duration.ofMillis(100));
        while (jobs.isEmpty()) jobs = worker.poll(Duration.ofMillis(100));
        jobs.forEach(job -> worker.acknowledge(job, type));
        worker.commitSync();
      }
    }
  }

  /** One request of nearly every kind that an admin can send. */
  static void admin() throws Exception {
    try (var admin = admin("admin")) {
      var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
      var partition = new TopicPartition("orders", 0);
      awaitResult(admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1).configs(Map.of("retention.ms", "60000")))).all());
      awaitResult(admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all());
      awaitResult(admin.describeConfigs(List.of(topic)).all());
      awaitResult(admin.incrementalAlterConfigs(Map.of(topic, List.of(
          new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.APPEND),
          new AlterConfigOp(new ConfigEntry("retention.ms", ""), AlterConfigOp.OpType.DELETE)))).all());
      awaitResult(admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all());
      awaitResult(admin.listTopics().names());
      awaitResult(admin.describeTopics(List.of("orders", "missing")).allTopicNames());
      awaitResult(admin.describeCluster().nodes());
      awaitResult(admin.describeFeatures().featureMetadata());
      awaitResult(admin.describeMetadataQuorum().quorumInfo());
      awaitResult(admin.describeLogDirs(List.of(1)).allDescriptions());
      awaitResult(admin.listOffsets(Map.of(partition, OffsetSpec.latest())).all());
      awaitResult(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(0))).all());
      awaitResult(admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions());
      awaitResult(admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all());
      awaitResult(admin.listPartitionReassignments().reassignments());
      awaitResult(admin.listGroups().all());
      awaitResult(admin.describeConsumerGroups(List.of("readers-classic", "readers-consumer")).all());
      awaitResult(admin.listConsumerGroupOffsets("readers-classic").partitionsToOffsetAndMetadata());
      awaitResult(admin.deleteConsumerGroupOffsets("readers-classic", Set.of(new TopicPartition("to-classic", 0))).all());
      awaitResult(admin.deleteConsumerGroups(List.of("readers-classic")).all());
      awaitResult(admin.describeProducers(List.of(partition)).all());
      awaitResult(admin.listTransactions().all());
      awaitResult(admin.describeTransactions(List.of("payments")).all());
      awaitResult(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", "alice")),
          List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6))))).all());
      awaitResult(admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
      awaitResult(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice",
          new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret"))).all());
      awaitResult(admin.describeUserScramCredentials().all());
      awaitResult(admin.listConfigResources().all());
      awaitResult(admin.describeAcls(AclBindingFilter.ANY).values());
      awaitResult(admin.describeDelegationToken().delegationTokens());
      awaitResult(admin.deleteTopics(List.of("orders")).all());
    }
  }

  /** For a cluster of three brokers: a topic with replicas on all of them gets records, and then loses one replica. */
  static void replicas() throws Exception {
    try (var admin = admin("replicas"); var producer = producer(Map.of("client.id", "for-replicas"))) {
      admin.createTopics(List.of(new NewTopic("copied", 1, (short) 3))).all().get();
      producer.send(new ProducerRecord<>("copied", "key", "value")).get();
      var two = Optional.of(new NewPartitionReassignment(List.of(2, 3)));
      admin.alterPartitionReassignments(Map.of(new TopicPartition("copied", 0), two)).all().get();
      while (!admin.listPartitionReassignments().reassignments().get().isEmpty()) Thread.sleep(100);
      producer.send(new ProducerRecord<>("copied", "key", "value")).get();
    }
  }

  /** Waits for the result and ignores an error: some requests are meant to fail. */
  static void awaitResult(KafkaFuture<?> future) throws InterruptedException {
    try {
      future.get();
    } catch (ExecutionException error) {
      System.out.println(error.getMessage());
    }
  }

  static Admin admin(String name) {
    return Admin.create(Map.of("bootstrap.servers", broker, "client.id", "admin-" + name));
  }

  static KafkaProducer<String, String> producer(Map<String, Object> more) {
    var settings = new HashMap<String, Object>(more);
    settings.put("bootstrap.servers", broker);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  static KafkaConsumer<String, String> consumer(String protocol, String name) {
    return new KafkaConsumer<>(Map.of("bootstrap.servers", broker, "client.id", name, "group.id", "readers-" + protocol,
        "group.protocol", protocol, "auto.offset.reset", "earliest", "isolation.level", "read_committed"),
        new StringDeserializer(), new StringDeserializer());
  }
}
