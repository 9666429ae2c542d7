/**
 * Builds schemas as Kafka does: with its generator, and then the compiler. Each folder in the given one has a folder
 * `schemas`. Prints a line for each: its name, then `refused` and the cause, or `built`.
 *
 * <p>If the folder also has files `MESSAGE.VERSION.json` with values, the line ends in their bytes, by file name.
 */
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import javax.tools.ToolProvider;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.message.MessageGenerator;

void main(String[] args) throws Exception {
  var out = System.out;
  // The generator reports its progress there.
  System.setOut(new PrintStream(OutputStream.nullOutputStream()));
  for (var folder : list(Path.of(args[0]), "")) {
    var refusal = build(folder);
    var result = refusal.isPresent() ? "refused\t" + refusal.get().replaceAll("\\s+", " ") : "built\t" + encodeValues(folder);
    out.println(folder.getFileName() + "\t" + result);
  }
}

List<Path> list(Path folder, String ending) throws IOException {
  try (var paths = Files.list(folder)) {
    return paths.filter(path -> path.toString().endsWith(ending)).sorted().toList();
  }
}

Optional<String> build(Path folder) throws IOException {
  var sources = folder.resolve("sources");
  try {
    MessageGenerator.main(new String[] {
      "-p", "draft", "-i", folder.resolve("schemas").toString(), "-o", sources.toString(),
      "-t", "ApiMessageTypeGenerator", "-m", "MessageDataGenerator", "JsonConverterGenerator"
    });
  } catch (Exception error) {
    Throwable cause = error;
    while (cause.getCause() != null) cause = cause.getCause();
    return Optional.of(cause.toString());
  }
  var options = Stream.of("-proc:none", "-d", folder.toString());
  var arguments = Stream.concat(options, list(sources, ".java").stream().map(Path::toString)).toArray(String[]::new);
  var errors = new ByteArrayOutputStream();
  var status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
  return status == 0 ? Optional.empty() : errors.toString().lines().findFirst();
}

String encodeValues(Path folder) throws Exception {
  var encoded = new StringJoiner(" ");
  try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
    for (var file : list(folder, ".json")) {
      var parts = file.getFileName().toString().split("\\.");
      var version = Short.parseShort(parts[1]);
      var read = loader.loadClass("draft." + parts[0] + "DataJsonConverter").getMethod("read", JsonNode.class, short.class);
      var message = (Message) read.invoke(null, new ObjectMapper().readTree(file.toFile()), version);
      var bytes = MessageUtil.byteBufferToArray(MessageUtil.toByteBufferAccessor(message, version).buffer());
      encoded.add(HexFormat.of().formatHex(bytes));
    }
  }
  return encoded.toString();
}
