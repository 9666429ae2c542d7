/**
 * One broker, which is a controller too: formats its storage, runs, and stops when its standard input ends. So it also
 * stops when the process that started it is killed. Argument: the properties file.
 */
public class Broker {
  /** An id is 16 bytes in base64. It can be the same each time, because the storage is always new. */
  static final String CLUSTER = "d2lyZXNjb3BlLWthZmthLg";

  public static void main(String[] args) throws Exception {
    var watch = new Thread(() -> {
      try {
        while (System.in.read() >= 0) {}
      } catch (java.io.IOException e) {
        // The same as the end of the input.
      }
      // No orderly shutdown: it waits for the other brokers, and the storage is deleted anyway.
      Runtime.getRuntime().halt(0);
    });
    watch.setDaemon(true);
    watch.start();
    var format = new String[] {"format", "--config", args[0], "--cluster-id", CLUSTER,
        // After a restart, the storage is there already.
        "--ignore-formatted"};
    if (runStorageTool(format) != 0) System.exit(1);
    kafka.Kafka.main(new String[] {args[0]});
  }

  static int runStorageTool(String[] args) throws Exception {
    var tool = kafka.tools.StorageTool.class;
    try {
      return (int) tool.getMethod("execute", String[].class, java.io.PrintStream.class).invoke(null, args, System.out);
    } catch (NoSuchMethodException e) {
      // Older releases have only main, which ends the process.
      var process = new ProcessBuilder("java", "-cp", System.getProperty("java.class.path"), tool.getName());
      process.command().addAll(java.util.List.of(args));
      return process.inheritIO().start().waitFor();
    }
  }
}
