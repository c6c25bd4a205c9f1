package io.meshspan.backend.family;

import static io.meshspan.diagnosis.support.Times.HOUR;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.family.LintReport.Problem;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LintTest {
  private static final long START = 1_700_000_000 * SECOND;
  private static final Attribute TERM = new Attribute("raft.term", new AttributeValue.LongValue(7));
  private static final Attribute CANDIDATE = Attribute.of("raft.candidate.id", "node-1");

  private Instant now = Instant.ofEpochSecond(0, START);
  private final LiveLint lint = new LiveLint(Families.BUILT_IN, () -> now);
  private long nextId = 1;

  private SpanBuilder span(String service, String name, long offset) {
    return Span.builder(new TraceId(1, 1), new SpanId(nextId++), name)
        .resource(Resource.ofService(service))
        .times(START + offset, START + offset + 1_000);
  }

  private Span election(String service, Attribute... attributes) {
    return span(service, "raft.leader_election", 0).attributes(List.of(attributes)).build();
  }

  private static List<String> lines(LintReport report) {
    return report.problems().stream().map(each -> each.service() + ": " + each.message()).toList();
  }

  @Test
  void namesEachMistakeAndItsSender() {
    lint.observe(
        List.of(
            election("right", TERM, CANDIDATE, Attribute.of("shop.tenant", "a")),
            span("right", "GET /cart.html", 0).build(),
            election(
                "go",
                Attribute.of("raft.term", "seven"),
                Attribute.of("raft.election.outcome", "victory")),
            election(
                    "rust",
                    new Attribute("raft.term", new AttributeValue.LongValue(-1)),
                    CANDIDATE,
                    Attribute.of("raft.votes", "2"))
                .as(SpanKind.PRODUCER),
            span("rust", "raft.election", 0).build()));

    assertThat(lines(lint.report()))
        .containsExactlyInAnyOrder(
            "go: raft.term is \"seven\", but must be of type int",
            "go: raft.election.outcome is \"victory\", but must be one of won, lost, timed_out, joined",
            "go: the required attribute raft.candidate.id is missing",
            "rust: raft.term is -1, but must be at least 0",
            "rust: the family declares no attribute raft.votes; did you mean raft.voters?",
            "rust: the span kind is PRODUCER, but must be INTERNAL",
            "rust: the family declares no such span");
    assertThat(lint.report().spansChecked()).isEqualTo(3);
  }

  @Test
  void suggestsTheNearestNameOfTheSameFamily() {
    lint.observe(
        List.of(
            span("py", "dao.proposal_creation", 0).build(),
            span("py", "raft.leaderElection", 0).build(),
            span("py", "fl.fit", 0).build(),
            election("py", TERM, CANDIDATE, Attribute.of("raft.vote.received", "2"))));

    assertThat(lines(lint.report()))
        .containsExactlyInAnyOrder(
            "py: the family declares no such span; did you mean dao.proposal_create?",
            "py: the family declares no such span; did you mean raft.leader_election?",
            "py: the family declares no such span",
            "py: the family declares no attribute raft.vote.received; did you mean"
                + " raft.votes.received?");
  }

  @Test
  void countsARepeatedMistakeAndForgetsItAfterAnHour() {
    lint.observe(List.of(election("go", TERM), election("go", TERM)));
    assertThat(lint.report().problems()).extracting(Problem::spanCount).containsExactly(2L);

    now = now.plus(Duration.ofMinutes(61));

    assertThat(lint.report().problems()).isEmpty();
  }

  @Test
  void comparesEachSendersNewestSpanWithItsArrival() {
    lint.observe(
        List.of(
            span("ahead", "a", 30 * SECOND).build(),
            span("behind", "a", -3 * HOUR).build(),
            span("right", "a", -3 * HOUR).build(),
            span("right", "a", -40 * SECOND).build()));

    assertThat(lint.report().problems())
        .extracting(each -> each.service() + " " + each.type())
        .containsExactly("ahead clock", "behind clock");
  }

  @Test
  void onlyTheSpansWithAWrongTimeCount() {
    long millis = now.toEpochMilli();
    lint.observe(
        List.of(
            span("a", "a", 0).build(),
            span("a", "a", 40 * 24 * HOUR).build(),
            span("a", "a", 0).times(millis, millis + 5).build(),
            span("a", "a", 0).build(),
            span("b", "a", 0).times(millis, millis + 5).build()));

    assertThat(lint.report().problems())
        .extracting(
            each -> each.service() + each.spanCount() + " " + each.message().split(";", 2)[0])
        .containsExactly(
            "a1 its clock is at least 40 days ahead of the backend's",
            "a1 spans are dated 1970",
            "b1 spans are dated 1970");
  }

  @Test
  void aSenderWithIdsInItsNamesHidesNoOtherMistake() {
    lint.observe(
        IntStream.range(0, 1_000)
            .mapToObj(i -> span("noisy", "raft.entry_" + i, 0).build())
            .toList());
    lint.observe(List.of(election("noisy", TERM)));

    assertThat(lint.report().problems()).hasSize(LintLog.MAX_UNDECLARED + 1);
    assertThat(lint.report().isPartial()).isTrue();
  }

  @Test
  void inARecordingCallsShowWhoseClockIsOff() {
    RecordingLint recording =
        new RecordingLint(Families.BUILT_IN, false, now.plus(Duration.ofDays(30)));
    for (int i = 0; i < 3; i++) {
      Span call = span("a", "call", 0).kind(SpanKind.CLIENT).build();
      recording.add(call);
      Map.of("b", 0L, "c", -20 * SECOND)
          .forEach(
              (service, offset) ->
                  recording.add(
                      span(service, "serve", offset)
                          .kind(SpanKind.SERVER)
                          .parent(Optional.of(call.spanId()))
                          .build()));
    }
    recording.add(span("millis", "a", START / 1_000_000 - START).build());

    assertThat(lines(recording.finish()))
        .containsExactly(
            "c: its clock is 20 s behind its peers'",
            "millis: spans are dated 1970; write their times in nanoseconds (Zipkin and Jaeger: microseconds)");
  }
}
