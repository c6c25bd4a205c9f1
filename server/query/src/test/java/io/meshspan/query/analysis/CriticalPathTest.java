package io.meshspan.query.analysis;

import static io.meshspan.store.model.SpanKind.CLIENT;
import static io.meshspan.store.model.SpanKind.CONSUMER;
import static io.meshspan.store.model.SpanKind.INTERNAL;
import static io.meshspan.store.model.SpanKind.PRODUCER;
import static io.meshspan.store.model.SpanKind.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class CriticalPathTest {
  private static final TraceId TRACE = new TraceId(1, 2);
  private static final long START = 1_790_000_000_000_000_000L;

  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;

  private final List<Span> spans = new ArrayList<>();

  private Span add(
      Span parent, String name, SpanKind kind, long start, long end, Attribute... attributes) {
    Span span =
        Span.builder(TRACE, new SpanId(spans.size() + 1L), name)
            .parent(Optional.ofNullable(parent).map(Span::spanId))
            .kind(kind)
            .times(START + start, START + end)
            .attributes(List.of(attributes))
            .build();
    spans.add(span);
    return span;
  }

  private Span replicate(Span parent, String follower, long end, String outcome) {
    return add(
        parent,
        "raft.log_replicate",
        CLIENT,
        0,
        end,
        Attribute.of("raft.follower.id", follower),
        Attribute.of("raft.replication.outcome", outcome));
  }

  private CriticalPath path() {
    return CriticalPath.of(new Trace(TRACE, spans));
  }

  private List<String> sections() {
    return path().sections().stream()
        .map(each -> each.span().name() + " " + (each.start() - START) + "-" + (each.end() - START))
        .toList();
  }

  @Test
  void ofParallelChildrenTheLastCountsAndOneThatOutlastsItsParentDoesNot() {
    Span root = add(null, "root", SERVER, 0, 100);
    add(root, "first", INTERNAL, 5, 20);
    add(root, "fast", INTERNAL, 30, 50);
    add(root, "slow", INTERNAL, 25, 90);
    add(root, "background", INTERNAL, 95, 500);

    assertThat(sections())
        .containsExactly("root 0-5", "first 5-20", "root 20-25", "slow 25-90", "root 90-100");
  }

  @Test
  void workThatAnswersNoRequestLastsUntilItsLastMessageIsHandled() {
    Span root = add(null, "round", INTERNAL, 0, 4);
    Span invite = add(root, "invite", INTERNAL, 1, 3);
    add(add(invite, "send a", SpanKind.PRODUCER, 1, 2), "a", SpanKind.CONSUMER, 10, 50);
    add(add(invite, "send b", SpanKind.PRODUCER, 2, 3), "b", SpanKind.CONSUMER, 20, 300);

    assertThat(sections()).containsExactly("round 0-1", "invite 1-2", "send b 2-20", "b 20-300");
  }

  @Test
  void aRequestDoesNotWaitForTheReceiversOfItsMessages() {
    Span root = add(null, "request", SERVER, 0, 10);
    add(add(root, "send", SpanKind.PRODUCER, 2, 3), "receive", SpanKind.CONSUMER, 20, 300);

    assertThat(sections()).containsExactly("request 0-2", "send 2-3", "request 3-10");
  }

  @Test
  void aLeaderWaitsForTheAcknowledgementThatCompletesItsMajority() {
    Span write = add(null, "write", SERVER, 0, 100);
    Span rejected = replicate(write, "a", 5, "rejected");
    replicate(write, "b", 10, "matched");
    Span second = replicate(write, "c", 40, "matched");
    Span slowest = replicate(write, "d", 95, "matched");

    assertThat(path().sections())
        .extracting(CriticalPath.Section::span)
        .containsExactly(second, write)
        .doesNotContain(rejected);
    assertThat(path().beyondQuorum()).containsExactly(slowest);
  }

  @Test
  void withoutAMajorityItWaitsForTheTimeout() {
    Span write = add(null, "write", SERVER, 0, 100);
    replicate(write, "a", 10, "matched");
    replicate(write, "b", 98, "unreachable");
    replicate(write, "c", 99, "unreachable");

    assertThat(sections()).containsExactly("raft.log_replicate 0-99", "write 99-100");
  }

  @Test
  void aMessageIsFollowedToItsLastReceiver() {
    Span sent = add(null, "send", PRODUCER, 0, 2);
    add(sent, "near", CONSUMER, 10, 12);
    add(sent, "far", CONSUMER, 40, 45);

    assertThat(sections()).containsExactly("send 0-40", "far 40-45");
  }

  @Test
  void aServerWhoseClockIsAheadStillCounts() {
    add(add(null, "call", CLIENT, 0, 50), "serve", SERVER, 20, 60);

    assertThat(sections()).containsExactly("call 0-20", "serve 20-50");
  }

  @Test
  void aChildThatStartsJustBeforeItsParentAndEndsJustAfterIsClipped() {
    Span root = add(null, "root", SERVER, MILLI, 1_000 * MILLI);
    Span query = add(root, "query", CLIENT, 600 * MICRO, 1_000 * MILLI + 400 * MICRO);

    assertThat(path().sections())
        .containsExactly(new CriticalPath.Section(query, START + MILLI, START + 1_000 * MILLI));
  }

  @Test
  void stepsThatOverlapByAFractionBothCount() {
    Span root = add(null, "root", SERVER, 0, 1_000 * MILLI);
    Span first = add(root, "first", CLIENT, 1, 900 * MILLI + 400 * MICRO);
    Span second = add(root, "second", CLIENT, 900 * MILLI, 1_000 * MILLI);

    assertThat(nanosOnPath())
        .containsEntry(first.spanId(), 900 * MILLI - 1)
        .containsEntry(second.spanId(), 100 * MILLI);
  }

  @Test
  void workThatGoesOnWellAfterTheResponseDoesNotCount() {
    Span root = add(null, "root", SERVER, 0, 100 * MILLI);
    add(root, "audit", INTERNAL, 10 * MILLI, 120 * MILLI);
    add(root, "log", INTERNAL, 99 * MILLI + 900 * MICRO, 100 * MILLI + 500 * MICRO);

    assertThat(nanosOnPath()).containsOnlyKeys(root.spanId());
  }

  @Test
  void theChildrenOfAClippedServerStillCount() {
    Span serve = add(add(null, "call", CLIENT, 0, 50), "serve", SERVER, 30, 78);
    add(serve, "query", CLIENT, 32, 76);

    assertThat(sections()).containsExactly("call 0-30", "serve 30-32", "query 32-50");
  }

  @Test
  void anAcknowledgementJustAfterTheWriteStillCompletesTheMajority() {
    Span write = add(null, "write", SERVER, 0, 100 * MILLI);
    Span first = replicate(write, "a", 100 * MILLI + 300 * MICRO, "matched");
    Span slow = replicate(write, "b", 103 * MILLI, "matched");

    assertThat(nanosOnPath()).containsOnlyKeys(first.spanId());
    assertThat(path().beyondQuorum()).containsExactly(slow);
  }

  @Test
  void roundingStartsToMillisecondsMovesOnlyALittleOfThePath() {
    Random random = new Random(Long.getLong("test.seed", 20_261_226L));
    for (int round = 0; round < 500; round++) {
      spans.clear();
      long start = random.nextLong(MILLI);
      addSteps(add(null, "root", SERVER, start, start + 1_000 * MILLI), 3, random);
      Map<SpanId, Long> exact = nanosOnPath();
      long half = random.nextBoolean() ? 0 : MILLI / 2;
      spans.replaceAll(
          span -> {
            long rounded = (span.startEpochNanos() + half) / MILLI * MILLI;
            return Span.builder(TRACE, span.spanId(), span.name())
                .parent(span.parent())
                .kind(span.kind())
                .times(rounded, rounded + span.durationNanos())
                .build();
          });
      Map<SpanId, Long> rounded = nanosOnPath();

      for (Span span : spans) {
        long children =
            spans.stream().filter(each -> each.parent().equals(Optional.of(span.spanId()))).count();
        // Each of its own bounds and of its children's moves by less than a millisecond.
        assertThat(
                Math.abs(
                    exact.getOrDefault(span.spanId(), 0L)
                        - rounded.getOrDefault(span.spanId(), 0L)))
            .as("round %d, span %s", round, span.spanId())
            .isLessThanOrEqualTo(2 * (children + 1) * MILLI);
      }
    }
  }

  /** Fills a span with steps in a row, microseconds apart. Some have a faster one beside them. */
  private void addSteps(Span parent, int depth, Random random) {
    long end = parent.endEpochNanos() - START - random.nextLong(200 * MICRO);
    long at = parent.startEpochNanos() - START + random.nextLong(200 * MICRO);
    for (int left = 1 + random.nextInt(4); depth > 0 && left > 0 && at < end; left--) {
      long length = left == 1 ? end - at : 1 + random.nextLong(end - at);
      Span step = add(parent, "step", parent.kind() == CLIENT ? SERVER : CLIENT, at, at + length);
      addSteps(step, depth - 1, random);
      if (length > 20 * MILLI && random.nextBoolean()) {
        add(parent, "faster", INTERNAL, at + 20 * MICRO, at + length / 2);
      }
      at += length + random.nextLong(200 * MICRO);
    }
  }

  private Map<SpanId, Long> nanosOnPath() {
    Map<SpanId, Long> nanos = new HashMap<>();
    path()
        .sections()
        .forEach(each -> nanos.merge(each.span().spanId(), each.end() - each.start(), Long::sum));
    return nanos;
  }

  @Test
  void aVeryDeepTraceNeedsNoStack() {
    Span parent = null;
    for (int i = 0; i < 50_000; i++) {
      parent = add(parent, "level", INTERNAL, i, 100_000 - i);
    }

    assertThat(path().sections()).hasSize(99_999);
  }

  @Test
  void thePathOfAnyTraceHasNeitherGapsNorOverlaps() {
    Random random = new Random(Long.getLong("test.seed", 20_261_225L));
    List<SpanKind> kinds = List.of(SpanKind.values());
    for (int round = 0; round < 500; round++) {
      spans.clear();
      add(null, "root", SERVER, 0, 100);
      for (int i = 0; i < 20; i++) {
        long start = random.nextInt(120) - 10L;
        add(
            spans.get(random.nextInt(spans.size())),
            "raft.log_replicate",
            kinds.get(random.nextInt(kinds.size())),
            start,
            start + random.nextInt(60) - 5,
            Attribute.of("raft.follower.id", random.nextInt(4)));
      }

      long reached = START;
      for (CriticalPath.Section section : path().sections()) {
        assertThat(section.start()).isEqualTo(reached).isLessThan(section.end());
        reached = section.end();
      }
      assertThat(reached).isEqualTo(START + 100);
    }
  }
}
