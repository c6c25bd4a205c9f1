package io.meshspan.backend.api.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.alerting.Findings;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class IncidentTimelineTest {
  private static final long SINCE = 1_600_000_000 * Times.SECOND;

  @Test
  void eventsOfAllNodesAppearOnceAndInOrder() {
    long startedAt = SINCE - 9 * Times.SECOND;
    TraceId trace = new TraceId(1, 1);
    Span start =
        Span.builder(trace, new SpanId(1), "mesh.node_start")
            .times(startedAt, startedAt)
            .resource(Resource.ofService("oslo"))
            .build();
    Finding silent = Findings.silent(1, "oslo", SINCE);
    Finding cause =
        new Finding(
            1,
            silent.report(),
            SINCE,
            FindingState.of(silent.until(), OptionalLong.empty(), "", false),
            1,
            silent.cause(),
            List.of(new Change(startedAt, "oslo", "oslo started.", trace)));
    Finding effect =
        Findings.ended(Findings.causedBy(Findings.silent(2, "lima", SINCE + Times.SECOND), cause));
    List<Finding> all =
        List.of(
            Findings.withEvidence(cause, "It logged 3 times."),
            Findings.withEvidence(effect, "It logged 12 times."),
            Findings.silent(3, "bern"));

    try (SpanStore store = new MemoryStore(new StoreLimits(100, 100, 1 << 20))) {
      store.append(List.of(start));

      assertThat(
              IncidentTimeline.of(2, all, QueryService.of(store), Instant.EPOCH.plusNanos(SINCE))
                  .toMarkdown())
          .isEqualTo(
              """
              ## Incident 1: Silent (oslo)

              - **2020-09-13T12:26:31Z** Process (oslo): Started.
              - **2020-09-13T12:26:39Z** Evidence (oslo): It logged 3 times.
              - **2020-09-13T12:26:40Z** Silent (oslo): oslo is mute.
              - **2020-09-13T12:26:41Z** Silent (lima): lima is mute.
              - **2020-09-13T12:26:46Z** Silent (lima): Resolved after 5.0 s.
              """);
    }
  }

  @Test
  void aCauseComesBeforeAConsequenceThatBeganAtTheSameTime() {
    Finding cause = Findings.silent(3, "oslo", SINCE);
    List<Finding> all =
        List.of(
            Findings.causedBy(Findings.silent(1, "bern", SINCE), cause),
            Findings.causedBy(Findings.silent(2, "lima", SINCE - 4 * Times.MILLI), cause),
            cause);

    try (SpanStore store = new MemoryStore(new StoreLimits(100, 100, 1 << 20))) {
      Instant now = Instant.EPOCH.plusNanos(SINCE);

      assertThat(IncidentTimeline.of(3, all, QueryService.of(store), now).entries())
          .flatMap(IncidentTimeline.Entry::nodes)
          .containsExactly("oslo", "bern", "lima");
    }
  }
}
