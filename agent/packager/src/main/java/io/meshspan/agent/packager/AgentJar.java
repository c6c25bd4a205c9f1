package io.meshspan.agent.packager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes {@code meshspan-agent.jar}. All but the entry classes go into the folders of {@code
 * AgentLoader}. Of the large libraries it takes only the classes that others mention.
 */
public final class AgentJar {
  private static final String BOOT = "io/meshspan/agent/boot/";
  private static final String RUNTIME = "meshspan/runtime/";
  private static final String SERVICES = "META-INF/services/";

  /** Taken with all their classes, since services and reflection lead to them. */
  private static final Pattern ROOTS =
      Pattern.compile(
          "(io/opentelemetry/(?!javaagent/)|io/meshspan/(api/(?!processor/)|sdk/|log/"
              + "|instrumentation/|agent/(standalone|evidence|weave|attach)/)).*(?<!-info)\\.class");

  private static final Pattern RESOURCES =
      Pattern.compile(
          "(io/(opentelemetry|meshspan)/.*(?<!\\.class)|META-INF/(meshspan/.*\\.references"
              + "|maven/io.meshspan/meshspan-sdk/pom.properties))");
  private static final Pattern SDK_SERVICES =
      Pattern.compile(SERVICES + "io\\.opentelemetry\\.(?!javaagent\\.).*(?<!ComponentProvider)");

  private static final String MANIFEST =
      """
      Manifest-Version: 1.0
      Premain-Class: %1$s
      Agent-Class: %1$s
      Main-Class: %1$s
      Can-Retransform-Classes: true

      """
          .formatted("io.meshspan.agent.boot.MeshspanAgent");

  /** Makes the jar reproducible. */
  private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private final Map<String, byte[]> input = new TreeMap<>();
  private final Map<String, String> services = new TreeMap<>();
  private final Map<String, byte[]> output = new TreeMap<>();

  private AgentJar() {}

  /** The arguments are the jar, and class paths with its contents. */
  public static void main(String[] arguments) throws IOException {
    AgentJar jar = new AgentJar();
    for (String classPath : List.of(arguments).subList(1, arguments.length)) {
      for (String entry : classPath.split(File.pathSeparator, 0)) {
        ClassPathFiles.of(Path.of(entry)).forEach(jar::read);
      }
    }
    jar.addClasses();
    jar.addResources();
    jar.write(Path.of(arguments[0]));
  }

  private void read(String name, byte[] content) {
    if (SDK_SERVICES.matcher(name).matches()) {
      services.merge(name, new String(content, UTF_8), (one, other) -> one + "\n" + other);
    } else {
      input.putIfAbsent(name, content);
    }
  }

  private void addClasses() {
    Deque<String> pending = new ArrayDeque<>();
    input.keySet().stream().filter(ROOTS.asMatchPredicate()).forEach(pending::add);
    input.keySet().stream()
        .filter(name -> name.startsWith(BOOT))
        .forEach(name -> output.put(name, input.get(name)));
    Set<String> seen = new HashSet<>(output.keySet());
    while (!pending.isEmpty()) {
      String name = pending.remove();
      // Meshspan's other classes belong to the extension.
      boolean isWanted = ROOTS.matcher(name).matches() || !name.matches("(io/|module-info).*");
      if (isWanted && input.containsKey(name) && seen.add(name)) {
        Relocation relocation = new Relocation();
        addClass(name, relocation.apply(input.get(name)));
        pending.addAll(relocation.mentioned());
      }
    }
  }

  private void addClass(String name, byte[] content) {
    if (folderOf(name).equals(RUNTIME)) {
      Desugaring.apply(content)
          .forEach((type, file) -> output.put(RUNTIME + type + ".classdata", file));
    } else {
      add(name, name.startsWith("io/meshspan/") ? Desugaring.applyToRecord(content) : content);
    }
  }

  private void addResources() {
    input.keySet().stream()
        .filter(RESOURCES.asMatchPredicate())
        .forEach(name -> add(name, input.get(name)));
    services.forEach(
        (name, providers) ->
            add(
                name,
                lines(
                    providers
                        .lines()
                        .filter(line -> line.matches("io\\.(?!meshspan\\.agent\\.).*"))
                        .map(Relocation::relocated))));
    add("META-INF/meshspan/triggers", lines(HookIndex.triggers()));
  }

  private static byte[] lines(Stream<String> lines) {
    return lines.distinct().collect(joining("\n")).getBytes(UTF_8);
  }

  private void add(String name, byte[] content) {
    String suffix = name.endsWith(".class") ? "data" : "";
    output.put(folderOf(name) + Relocation.relocated(name) + suffix, content);
  }

  private static String folderOf(String name) {
    // The runtime weaves its taps with the core of ASM.
    if (name.matches("(net/bytebuddy(?!/jar/asm/[^/]+$)|io/meshspan/agent/weave)/.*")) {
      return "meshspan/weaver/";
    }
    return name.matches("io/meshspan/instrumentation/(?!common/).*") ? "meshspan/hooks/" : RUNTIME;
  }

  /** Replaces the file, since a running JVM may have the old one open. */
  private void write(Path jar) throws IOException {
    Path next = jar.resolveSibling(jar.getFileName() + ".tmp");
    try (ZipOutputStream zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(next)))) {
      write(zip, "META-INF/MANIFEST.MF", MANIFEST.getBytes(UTF_8));
      for (Map.Entry<String, byte[]> file : output.entrySet()) {
        write(zip, file.getKey(), file.getValue());
      }
    }
    Files.move(next, jar, StandardCopyOption.REPLACE_EXISTING);
  }

  private static void write(ZipOutputStream zip, String name, byte[] content) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(TIME);

    zip.putNextEntry(entry);
    zip.write(content);
  }
}
