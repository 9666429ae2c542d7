import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.serialization.*;

/** Runs Kafka's producer and both consumers with the configs given as NAME=VALUE arguments. */
public class Settings {
  static final String TOPIC = "settings";
  static final Map<String, Object> CONFIGS = new HashMap<>();

  public static void main(String[] args) throws Exception {
    for (String arg : args) CONFIGS.put(arg.split("=")[0], arg.split("=")[1]);
    try (var producer = new KafkaProducer<>(without("transactional.id"), new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(TOPIC, "plain")).get();
    }
    try (var producer = new KafkaProducer<>(without("acks"), new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(TOPIC, "transactional")).get();
      producer.commitTransaction();
    }
    consume(without("group.remote.assignor"), Map.of("group.protocol", "classic"));
    consume(without("session.timeout.ms", "partition.assignment.strategy"),
        Map.of("group.protocol", "consumer", "group.id", CONFIGS.get("group.id") + "-new"));
    try {
      consume(without("group.remote.assignor"), Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.jaas.config",
          "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"a\" password=\"b\";"));
    } catch (AuthenticationException expected) {
      // The listener has no SASL, but the handshake was sent.
    }
  }

  static Map<String, Object> without(String... names) {
    var configs = new HashMap<>(CONFIGS);
    configs.keySet().removeAll(List.of(names));
    return configs;
  }

  static void consume(Map<String, Object> configs, Map<String, Object> overrides) {
    configs.putAll(overrides);
    try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(TOPIC));
      while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) continue;
      consumer.commitSync();
    }
  }
}
