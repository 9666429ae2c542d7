import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The Java producer sends records of given sizes. send-sizes.ts describes the arguments and the output. */
public class SizeClient {
    static void main(String[] arguments) throws Exception {
        var version = new Properties();
        version.load(KafkaProducer.class.getResourceAsStream("/kafka/kafka-version.properties"));
        IO.println("> " + version.get("version"));
        for (int i = 1; i < arguments.length; i++) IO.println("> " + send(arguments[0], arguments[i].split(";", -1)));
    }

    static String send(String broker, String[] trial) throws InterruptedException {
        var config = new Properties();
        config.put("bootstrap.servers", broker);
        // The default id counts the producers of a process.
        config.put("client.id", "producer-1");
        config.put("retries", "0");
        for (var setting : trial[4].split(" "))
            if (!setting.isEmpty()) config.put(setting.split("=")[0], setting.split("=")[1]);
        var key = trial[1].equals("0") ? null : fill(trial[1]);
        var record = new ProducerRecord<>(trial[0], key, fill(trial[2]));
        for (var header : trial[3].split(" "))
            if (!header.isEmpty()) record.headers().add("h".repeat(fill(header.split("=")[0]).length), fill(header.split("=")[1]));
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(record).get();
            return "ok";
        } catch (ExecutionException error) {
            return error.getCause().toString();
        }
    }

    static byte[] fill(String size) {
        return new byte[Integer.parseInt(size)];
    }
}
