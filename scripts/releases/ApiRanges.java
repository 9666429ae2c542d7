import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;

/** Prints "jar key oldest stable latest" for each API of each kafka-clients jar. */
public class ApiRanges {
  private static final String PACKAGE = "org.apache.kafka.common.protocol.";

  public static void main(String[] args) throws Exception {
    for (int i = 0; i < args.length; i++) {
      File jar = new File(args[i]);
      try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toURI().toURL()})) {
        Class<?> keys = loader.loadClass(PACKAGE + "ApiKeys");
        for (Object api : keys.getEnumConstants()) {
          short key = keys.getField("id").getShort(api);
          Object latest = version(keys, api, key, "latestVersion");
          Object oldest = version(keys, api, key, "oldestVersion");
          System.out.printf("%s %d %s %s %s%n", jar.getName(), key, oldest, stableVersion(keys, api, latest), latest);
        }
      }
    }
  }

  private static Object version(Class<?> keys, Object api, int key, String method) throws Exception {
    try {
      return keys.getMethod(method).invoke(api);
    } catch (NoSuchMethodException before011) {
      String name = method.equals("oldestVersion") ? "MIN_VERSIONS" : "CURR_VERSION";
      var field = keys.getClassLoader().loadClass(PACKAGE + "Protocol").getDeclaredField(name);
      field.setAccessible(true);
      return ((short[]) field.get(null))[key];
    }
  }

  private static Object stableVersion(Class<?> keys, Object api, Object latest) throws Exception {
    try {
      return keys.getMethod("latestVersion", boolean.class).invoke(api, false);
    } catch (NoSuchMethodException before35) {
      return latest;
    }
  }
}
