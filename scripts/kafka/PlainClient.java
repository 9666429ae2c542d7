import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Lists, produces and consumes with default settings and no group. Argument: a broker with an empty topic "orders". */
public class PlainClient {
  public static void main(String[] args) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", args[0]);
    try (var admin = Admin.create(settings)) {
      System.out.println("listed " + admin.listTopics().names().get());
    }
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (var batch : List.of("abc", "de")) {
        for (var value : batch.split("")) producer.send(new ProducerRecord<>("orders", 0, null, value));
        producer.flush();
      }
    }
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      var filled = new TopicPartition("orders", 0);
      var partitions = List.of(filled, new TopicPartition("orders", 1));
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      long end = consumer.endOffsets(partitions).get(filled);
      while (consumer.position(filled) < end)
        for (var record : consumer.poll(Duration.ofMillis(100)))
          System.out.println("read " + record.offset() + " " + record.value());
    }
  }
}
