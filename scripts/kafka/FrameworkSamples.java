import java.nio.ByteBuffer;
import java.util.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.mirror.*;
import org.apache.kafka.connect.runtime.distributed.*;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.assignment.AssignmentInfo;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.internals.*;

/**
 * Prints codec/testdata/vectors/framework-samples.txt: structures of Connect, MirrorMaker 2 and Streams as Kafka's classes write them.
 * Run it with connect-runtime, connect-mirror and kafka-streams on the class path.
 */
public class FrameworkSamples {
  static final long TIME = 1767225600000L;

  static void print(String name, byte[] bytes) {
    System.out.println(name + " " + HexFormat.of().formatHex(bytes));
  }

  static void print(String name, ByteBuffer buffer) {
    print(name, Utils.toArray(buffer));
  }

  static void printRecord(String name, Object record) throws Exception {
    for (var part : List.of("Key", "Value")) {
      var method = record.getClass().getDeclaredMethod("record" + part);
      method.setAccessible(true);
      print(name + "-" + part.toLowerCase(), (byte[]) method.invoke(record));
    }
  }

  public static void main(String[] args) throws Exception {
    var tasks = List.of(new ConnectorTaskId("sink", 0), new ConnectorTaskId("sink", 3));
    var url = "http://worker-1:8083/";
    print("connect-metadata-0", ConnectProtocol.serializeMetadata(new ConnectProtocol.WorkerState(url, 454)));
    print("connect-assignment-0", ConnectProtocol.serializeAssignment(new ConnectProtocol.Assignment((short) 0, "w1", url, 454, List.of("sink"), tasks)));
    for (short version = 1; version <= 2; version++) {
      var assignment = new ExtendedAssignment(version, (short) 0, "w1", url, 454, List.of("sink"), tasks, List.of(), List.of(new ConnectorTaskId("source", 1)), 300000);
      print("connect-assignment-" + version, IncrementalCooperativeConnectProtocol.serializeAssignment(assignment, version == 2));
      print("connect-metadata-" + version, IncrementalCooperativeConnectProtocol.serializeMetadata(new ExtendedWorkerState(url, 454, version == 2 ? assignment : null), version == 2));
    }

    var partition = new TopicPartition("orders", 3);
    printRecord("heartbeat", new Heartbeat("east", "west", TIME));
    printRecord("checkpoint", new Checkpoint("billing", partition, 631, 624, "note"));
    printRecord("offset-sync", new OffsetSync(partition, 631, 624));

    for (int version = 1; version <= 11; version++) {
      var standby = Map.of(new TaskId(1, 2, version == 11 ? "t\u00f6p" : null), Set.of(partition));
      var active = Map.of(new HostInfo("app-1", 7070), Set.of(partition));
      var info = new AssignmentInfo(version, version, List.of(new TaskId(0, 3)), standby, active, Map.of(new HostInfo("app-2", 7071), Set.of(partition)), 0);
      info.setNextRebalanceTime(TIME);
      print("streams-assignment-" + version, info.encode());
    }
    var key = Bytes.wrap("ann".getBytes());
    print("window-store-key", WindowKeySchema.toStoreKeyBinary(key, TIME, 2).get());
    print("session-key", SessionKeySchema.toBinary(key, TIME, TIME + 27).get());
  }
}
