import java.security.Security;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces three records with each cipher suite. Arguments: a broker's address, a key store, its password, the suites. */
public class TlsClient {
  public static void main(String[] args) throws Exception {
    // By default, Java sends a KeyUpdate only after 128 GiB.
    Security.setProperty("jdk.tls.keyLimits", "AES/GCM/NoPadding KeyUpdate 2^12");
    for (var suite : args[3].split(",")) {
      Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "client.id", suite, "security.protocol", "SSL",
          "ssl.keystore.location", args[1], "ssl.keystore.password", args[2],
          "ssl.truststore.location", args[1], "ssl.truststore.password", args[2],
          "ssl.enabled.protocols", suite.contains("_WITH_") ? "TLSv1.2" : "TLSv1.3", "ssl.cipher.suites", suite,
          "enable.idempotence", false);
      try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        // The long value spans three TLS records.
        for (var value : new String[] {"first", "tea ".repeat(suite.equals("TLS_AES_128_GCM_SHA256") ? 8500 : 1), "last"})
          producer.send(new ProducerRecord<>("orders", value)).get();
      }
    }
  }
}
