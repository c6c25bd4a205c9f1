package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Compares the key figures that add up spans with a seeded truth, over random ranges and filters.
 * Those that rest on a state are in {@code StateSimulationTest}.
 */
@ExtendWith(OpenPage.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("browser")
class KeyFiguresPageTest {
  private static final List<String> NODES = List.of("a", "b", "c");
  private static final int SECONDS = 600;

  private final PageUnderTest page = PageUnderTest.ofNothing();
  private final long start = System.currentTimeMillis() - 3_600_000;
  private final Person person;
  private int traces;

  /** What happened in one second. Each family gives {@code type} and {@code size} a meaning. */
  private record Event(int second, String node, int type, int size, boolean hasFailed) {}

  KeyFiguresPageTest(Chromium chromium) {
    this.person = new Person(page::url, chromium);
    person.resetsBrowser();
  }

  @AfterAll
  void stop() {
    person.opens("/health/live"); // a live view would keep asking
    page.close();
  }

  private static TraceScript.Line span(TraceScript trace, Event event, String name) {
    long at = event.second * 1_000_000L + 500_000;
    TraceScript.Line span = trace.span(-1, event.node, name, "INTERNAL", at, event.size * 1_000L);
    return span.failed(event.hasFailed ? "broken" : "");
  }

  /** Sends each event's spans. The check gets the events that the open page must add up. */
  private void simulate(
      String family, BiConsumer<TraceScript, Event> spansOf, Consumer<List<Event>> check) {
    Random random = new Random(family.hashCode());
    TraceScript trace = new TraceScript("%032x".formatted(++traces), start);
    List<Event> events = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      String node = NODES.get(random.nextInt(NODES.size()));
      events.add(
          new Event(
              second, node, random.nextInt(3), 1 + random.nextInt(400), random.nextInt(8) == 0));
      spansOf.accept(trace, events.get(second));
    }
    page.sends(trace);
    for (int i = 0; i < 6; i++) {
      int from = random.nextInt(SECONDS - 60);
      int to = from + 60 + random.nextInt(SECONDS - from);
      String node = NODES.get(random.nextInt(NODES.size()));
      String filter =
          List.of("", "{ resource.service.name = \"" + node + "\" }", "{ duration > 100ms }")
              .get(i % 3);
      Predicate<Event> matches =
          List.<Predicate<Event>>of(any -> true, it -> it.node.equals(node), it -> it.size > 100)
              .get(i % 3);
      person.opens(
          "/protocols/%s?from=%d000000&to=%d000000&filter=%s"
              .formatted(
                  family,
                  start + 1_000L * from,
                  start + 1_000L * to,
                  URLEncoder.encode(filter, StandardCharsets.UTF_8)));
      check.accept(events.subList(from, Math.min(to, SECONDS)).stream().filter(matches).toList());
    }
    person.hasNoComplaintFromTheBrowser();
  }

  private static long sum(List<Event> events, ToLongFunction<Event> number) {
    return events.stream().mapToLong(number).sum();
  }

  private static long failures(List<Event> events) {
    return events.stream().filter(Event::hasFailed).count();
  }

  /** The number between a label and its unit. */
  private double figure(String label, String unit) {
    person.sees(label);
    String text = person.text();
    Matcher found = Pattern.compile(Pattern.quote(label) + " ([\\d. ]+) " + unit).matcher(text);
    assertThat(found.find()).as(text).isTrue();
    return Double.parseDouble(found.group(1).replace(" ", ""));
  }

  /** Node a omits the outcome, which is optional. */
  @Test
  void contractsCountEachFailureOnce() {
    simulate(
        "contract",
        (trace, event) -> {
          TraceScript.Line call =
              span(trace, event, "contract.call")
                  .with("contract.function", "f" + event.type + "(uint256)")
                  .with("contract.gas.used", event.size);
          if (!event.node.equals("a")) {
            call.with("contract.call.outcome", event.hasFailed ? "reverted" : "success");
          }
        },
        events -> {
          person.sees("Failed executions " + failures(events) + " of " + events.size() + " ");
          String failing =
              events.stream()
                  .filter(Event::hasFailed)
                  .map(it -> "f" + it.type + "()")
                  .distinct()
                  .sorted()
                  .collect(Collectors.joining(", "));
          person.sees("Failing functions " + (failing.isEmpty() ? "none" : failing) + " Most gas");
          List<Event> costliest =
              events.stream().collect(Collectors.groupingBy(Event::type)).values().stream()
                  .max(Comparator.comparingLong(own -> sum(own, Event::size)))
                  .orElseThrow();
          assertThat(figure("Most gas f" + costliest.get(0).type + "()", "with"))
              .isEqualTo((double) sum(costliest, Event::size));
        });
  }

  @Test
  void inferencesHaveTheirCountPercentileAndShareOfFailures() {
    simulate(
        "ml",
        (trace, event) ->
            span(trace, event, "ml.inference")
                .with("ml.model.name", "m")
                .with("ml.model.version", "v" + event.type),
        events -> {
          person.sees("Inferences " + events.size() + " Latency");
          int[] millis = events.stream().mapToInt(Event::size).sorted().toArray();
          assertThat(figure("Latency, p95", "ms"))
              .isCloseTo(millis[(int) Math.ceil(0.95 * millis.length) - 1], withinPercentage(5));
          assertThat(figure("Failed", "%"))
              .isCloseTo(100.0 * (double) failures(events) / events.size(), withinPercentage(0.5));
        });
  }

  @Test
  void ebpfAddsUpRunsAndEvents() {
    simulate(
        "ebpf",
        (trace, event) -> {
          span(trace, event, "ebpf.execute")
              .with("ebpf.program.name", "p" + event.type)
              .with("ebpf.program.runs", event.size)
              .with("ebpf.program.run_time", 1_000 * event.size);
          span(trace, event, "ebpf.buffer_read")
              .with("ebpf.events.count", 2 * event.size)
              .with("ebpf.events.lost", event.type);
        },
        events -> {
          double size = (double) sum(events, Event::size);
          assertThat(figure("Program runs", "Run time")).isEqualTo(size);
          assertThat(figure("all programs", "ms")).isCloseTo(size / 1e3, withinPercentage(0.5));
          assertThat(figure("Events read", "")).isEqualTo(2 * size);
          assertThat(figure("Events lost", "")).isEqualTo((double) sum(events, Event::type));
        });
  }

  /** Node a omits the outcome, which is optional. */
  @Test
  void handshakesCountEachFailureOnce() {
    simulate(
        "spiffe",
        (trace, event) -> {
          TraceScript.Line handshake = span(trace, event, "spiffe.mtls_handshake");
          if (!event.node.equals("a")) {
            handshake.with("spiffe.handshake.outcome", event.hasFailed ? "expired" : "accepted");
          }
        },
        events ->
            person.sees("Failed handshakes " + failures(events) + " of " + events.size() + " "));
  }

  /** The last node of a route has no next hop, and neither has an attempt without a route. */
  @Test
  void hopsAreTheAttemptsToSend() {
    simulate(
        "mesh",
        (trace, event) -> {
          TraceScript.Line hop = span(trace, event, "mesh.message_forward");
          if (event.type > 0) {
            hop.with("mesh.next_hop.id", "d");
          }
        },
        events -> {
          long attempts = events.stream().filter(it -> it.type > 0 || it.hasFailed).count();
          person.sees("Failed hops " + failures(events) + " of " + attempts + " ");
        });
  }
}
