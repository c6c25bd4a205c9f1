package io.meshspan.instrumentation.operatorsdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mapek.TriggerCause;
import io.opentelemetry.api.OpenTelemetry;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TracedControllerTest {
  private final TracedController jobs =
      new TracedController("jobs", 1, Meshspan.of(OpenTelemetry.noop()).mapeK(), () -> 0);
  private final List<WeakReference<Revision>> revisions = new ArrayList<>();

  @Test
  void eventsOfDependentsAreNotKeptAfterTheirOwnerIsDeleted() {
    for (int job = 0; job < 100; job++) {
      receive(job, TriggerCause.CHANGE);
      jobs.onSubmit(job);
      jobs.onDelete(job);
      start(job).end(false); // its thread had already read the cache
      receive(job, TriggerCause.DEPENDENT_CHANGE);
    }

    assertThat(retainedRevisions()).isZero();
  }

  @Test
  void theEventsAndWritesOfAllResourcesShareOneLimit() {
    for (int job = 0; job < 1_000; job++) {
      jobs.onSubmit(job);
      Reconciliation running = start(job);
      for (int i = 0; i < 60; i++) {
        receive(job, TriggerCause.DEPENDENT_CHANGE);
        running.history.onWrite(revision(), 0);
      }
      running.end(false);
    }

    assertThat(retainedRevisions()).isBetween(25_000L, 32_000L);
  }

  private Reconciliation start(int job) {
    return jobs.start(new Attempt(job, revision(), 1, false));
  }

  private void receive(int job, TriggerCause cause) {
    jobs.onEvent(job, new Trigger(cause, revision(), 0));
  }

  private Revision revision() {
    Revision revision = new Revision("Pod a/b", "a", "1", 1, List::of);
    revisions.add(new WeakReference<>(revision));
    return revision;
  }

  private long retainedRevisions() {
    System.gc();
    return revisions.stream().filter(each -> !each.refersTo(null)).count();
  }
}
