package io.meshspan.bench.diagnosis;

import static io.meshspan.bench.faults.ExpectedFinding.cause;
import static java.util.Comparator.comparing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.meshspan.bench.faults.ExpectedFinding;
import io.meshspan.bench.faults.InjectedFault;
import io.meshspan.bench.faults.ReportedFinding;
import io.meshspan.bench.faults.Score;
import io.meshspan.bench.faults.Timetable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Scores a diagnosis on a folder of labelled recordings. Runs {@code COMMAND [BASELINE] FILE} for
 * each file of {@code labels.jsonl}; the command sees no label.
 */
@Command(name = "score")
public final class RecordingBench implements Callable<Integer> {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** How long after its end a fault may be found. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  @Parameters(index = "0", paramLabel = "COMMAND")
  private String command;

  @Parameters(index = "1", paramLabel = "DIR")
  private Path folder;

  @Option(names = "-q")
  private boolean isQuiet;

  RecordingBench() {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Score score = new Score();
    Map<String, List<ReportedFinding>> findings = new HashMap<>();
    for (String line : Files.readAllLines(folder.resolve("labels.jsonl"))) {
      JsonNode label = JSON.readTree(line);
      String file = label.required("file").asText();
      if (!findings.containsKey(file)) {
        findings.put(file, diagnose(label));
      }
      score.add(file, timetable(label, findings.get(file)), findings.get(file));
    }
    System.out.println(isQuiet ? score.summary() : score.text());
    return 0;
  }

  private List<ReportedFinding> diagnose(JsonNode label) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", command + " \"$@\"", "sh");
    Stream.of("baseline", "file")
        .filter(label::has)
        .forEach(key -> shell.command().add(folder.resolve(label.get(key).asText()).toString()));
    return ReportedFinding.listOf(JSON.readValue(DiagnosisBench.outputOf(shell), ArrayNode.class));
  }

  /** A label gives no kind of finding. Instead, the very first cause must name the target. */
  static Timetable timetable(JsonNode label, List<ReportedFinding> findings) {
    Instant begin = Instant.parse(label.required("begin").asText());
    Instant end = Instant.parse(label.required("end").asText());
    String kind = label.required("kind").asText();
    if (kind.equals("none")) {
      return new Timetable(begin, end, List.of(), List.of(), List.of());
    }
    Instant start = Instant.parse(label.required("start").asText());
    Optional<ReportedFinding> first =
        findings.stream()
            .filter(each -> each.isCause() && !each.foundAt().isBefore(start))
            .min(comparing(ReportedFinding::foundAt));
    Predicate<ReportedFinding> isTarget = each -> names(each.subjects().get(0), label);
    List<ExpectedFinding> expected =
        List.of(
            cause(label.path("service").asText("one of the pods"), isTarget),
            cause("as the first cause", isTarget.and(each -> first.equals(Optional.of(each)))));
    String system = label.required("system").asText();
    InjectedFault fault =
        new InjectedFault(
            List.of(system + " " + kind, "all " + system), expected, start, start, end.plus(GRACE));
    Instant from = start.isBefore(begin) ? start : begin;
    return new Timetable(from, fault.deadline(), List.of(fault), List.of(), List.of());
  }

  /** A subject is a service, a pod, or "service pod". With {@code pods}, only those are right. */
  private static boolean names(String subject, JsonNode label) {
    List<String> words = List.of(subject.split(" ", -1));
    return label.has("pods")
        ? label.get("pods").valueStream().anyMatch(pod -> words.contains(pod.asText()))
        : words.get(0).equals(label.required("service").asText())
            || words.contains(label.required("pod").asText());
  }
}
