package io.meshspan.testing;

import io.meshspan.diagram.Diagram;
import io.meshspan.diagram.DiagramFormat;
import io.meshspan.diagram.DiagramSpan;
import io.meshspan.diagram.Violation;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the message diagram and the spans of a failed assertion below the build's folder. */
final class FailureFiles {
  private FailureFiles() {}

  /** Returns the lines that name the files; "" if the spans are not those of a cluster. */
  static String write(List<SpanData> spans, Failure failure) {
    if (spans.stream().allMatch(it -> OrderedSpans.nodeOf(it).isEmpty())) {
      return "";
    }
    Optional<Violation> violation = failure.violation();
    Diagram diagram =
        Diagram.of(
            spans.stream().map(FailureFiles::convert).toList(),
            new Diagram.Request(
                failure.message().lines().findFirst().orElseThrow().replaceFirst(":$", ""),
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                any -> true,
                violation,
                violation.isPresent() ? Diagram.SHORT : Diagram.LONG,
                true,
                List.of()));
    Path folder =
        Path.of(
                Files.isDirectory(Path.of("build")) && !Files.exists(Path.of("pom.xml"))
                    ? "build"
                    : "target",
                "meshspan")
            .toAbsolutePath();
    // A seed repeats its IDs, and so its files.
    String name = "%s-%08x".formatted(spans.get(0).getSpanId(), failure.message().hashCode());
    try {
      Files.createDirectories(folder);
      Path html =
          Files.writeString(
              folder.resolve(name + ".html"), DiagramFormat.HTML.write(diagram, ZoneOffset.UTC));
      Path text =
          Files.writeString(
              folder.resolve(name + ".txt"), DiagramFormat.TEXT.write(diagram, ZoneOffset.UTC));
      Path json =
          Files.write(folder.resolve(name + ".jsonl"), spans.stream().map(OtlpJson::of).toList());
      return "\nDiagram: " + html.toUri() + "\nAs text: " + text + "\nSpans:   " + json;
    } catch (IOException e) {
      return "\nThe diagram was not written: " + e;
    }
  }

  static DiagramSpan.Id idOf(SpanContext span) {
    return new DiagramSpan.Id(span.getTraceId(), span.getSpanId());
  }

  private static DiagramSpan convert(SpanData span) {
    String node = OrderedSpans.nodeOf(span);
    return new DiagramSpan(
        idOf(span.getSpanContext()),
        Stream.concat(
                Stream.of(span.getParentSpanContext()),
                span.getLinks().stream().map(LinkData::getSpanContext))
            .filter(SpanContext::isValid)
            .findFirst()
            .map(FailureFiles::idOf),
        span.getName(),
        DiagramSpan.Kind.of(span.getKind().name()),
        node.isEmpty() ? "test" : node,
        DiagramSpan.PROCESS_KEYS.stream()
            .map(it -> OrderedSpans.text(span, it))
            .collect(Collectors.joining(" "))
            .strip(),
        span.getStartEpochNanos(),
        span.getEndEpochNanos(),
        textsOf(span.getAttributes()),
        Optional.of(span.getStatus().getDescription()).filter(any -> SpanText.isFailed(span)),
        span.getEvents().stream()
            .map(
                it ->
                    new DiagramSpan.Event(
                        it.getName(), it.getEpochNanos(), textsOf(it.getAttributes())))
            .toList());
  }

  private static Map<String, String> textsOf(Attributes attributes) {
    Map<String, String> texts = new HashMap<>();
    attributes.forEach((key, value) -> texts.put(key.getKey(), value.toString()));
    return texts;
  }
}
