package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Spans of {@code meshspan demo} with five nodes, or of a system's servers with the agent, reduced
 * to what the rules read.
 *
 * <p>A line is a span, whose id is the line's number. Its words are: start and duration in
 * milliseconds; {@code node/process}, or {@code node/process/service}, without a node if it is
 * pending, and with the node {@code watcher} for a watcher; name; kind (Internal, Server, Client,
 * Producer, consuMer); the number of its trace; its parent ({@code -} for none, {@code ?} if it is
 * not recorded, {@code ~id} for a link). Then follow {@code key=value}, {@code key=[a,b]}, {@code
 * event:key=value} and {@code error}. A space in a value is written {@code %20}, and a bracket
 * {@code %5B}.
 */
public final class Recording {
  private static final String KINDS = "ISCPM";
  private static final List<SpanKind> KIND_VALUES =
      List.of(
          SpanKind.INTERNAL,
          SpanKind.SERVER,
          SpanKind.CLIENT,
          SpanKind.PRODUCER,
          SpanKind.CONSUMER);

  private final long start;
  private final String mesh;
  private final long firstId;
  private final Map<String, Resource> resources = new HashMap<>();

  private Recording(String name, long start) {
    this.start = start;
    this.mesh = name;
    this.firstId = (long) name.hashCode() << 32; // so that recordings can share a backend
  }

  /** In the order of their ends, in a mesh that has the recording's name. */
  public static List<Span> read(String name, long startEpochNanos) throws IOException {
    try (InputStream file = open(name + ".txt")) {
      List<String> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      Recording recording = new Recording(name, startEpochNanos);
      return IntStream.range(0, lines.size())
          .mapToObj(i -> recording.span(i + 1, List.of(lines.get(i).split(" ", -1))))
          .toList();
    }
  }

  /** Lists the recordings in the systems' folders. Tests run in a module two levels deep. */
  static List<Path> ofSystems() throws IOException {
    List<Path> recordings = new ArrayList<>();
    try (DirectoryStream<Path> systems = Files.newDirectoryStream(Path.of("../../systems"))) {
      for (Path system : systems) {
        Path folder = system.resolve("src/test/resources/recordings");
        if (Files.isDirectory(folder)) {
          try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.txt")) {
            files.forEach(recordings::add);
          }
        }
      }
    }
    return recordings.stream().sorted().toList();
  }

  private static InputStream open(String fileName) throws IOException {
    for (Path recording : ofSystems()) {
      if (recording.endsWith(fileName)) {
        return Files.newInputStream(recording);
      }
    }
    return Recording.class.getResourceAsStream(fileName);
  }

  private Span span(int number, List<String> words) {
    long begin = start + Long.parseLong(words.get(0)) * MILLI;
    TraceId trace = new TraceId(1, firstId + Long.parseLong(words.get(5)));
    SpanBuilder span =
        Span.builder(trace, new SpanId(firstId + number), words.get(3))
            .times(begin, begin + Long.parseLong(words.get(1)) * MILLI)
            .kind(KIND_VALUES.get(KINDS.indexOf(words.get(4))))
            .resource(resources.computeIfAbsent(words.get(2), this::resource));
    String parent = words.get(6);
    if (parent.startsWith("~")) {
      span.links(
          List.of(Link.to(trace, new SpanId(firstId + Long.parseLong(parent.substring(1))))));
    } else if (!parent.equals("-")) {
      span.parent(
          Optional.of(new SpanId(firstId + (parent.equals("?") ? -1 : Long.parseLong(parent)))));
    }
    List<Attribute> attributes = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    for (String word : words.subList(7, words.size())) {
      String[] pair = word.split("=", 2);
      String[] key = pair[0].split(":", 2);
      if (pair.length == 1) {
        span.status(new Status(Status.Code.ERROR, ""));
      } else if (pair[1].startsWith("[")) {
        String[] elements = pair[1].substring(1, pair[1].length() - 1).split(",", -1);
        attributes.add(
            new Attribute(
                key[0],
                new AttributeValue.ArrayValue(
                    Stream.of(elements)
                        .map(each -> each.replace("%20", " "))
                        .<AttributeValue>map(AttributeValue.StringValue::new)
                        .toList())));
      } else if (key.length == 1) {
        attributes.add(Attribute.of(key[0], pair[1].replace("%20", " ").replace("%5B", "[")));
      } else {
        events.add(new Event(key[0], begin, List.of(Attribute.of(key[1], pair[1])), 0));
      }
    }
    return span.attributes(attributes).events(events).build();
  }

  private Resource resource(String process) {
    String[] parts = process.split("/", -1);
    String node = parts[0];
    return new Resource(
        List.of(
            Attribute.of("service.name", parts.length > 2 ? parts[2] : node),
            Attribute.of("service.namespace", mesh),
            Attribute.of("service.instance.id", process),
            node.equals("watcher")
                ? Attribute.of("mesh.watcher.id", parts[1])
                : Attribute.of("mesh.node.id", node)));
  }
}
