package io.meshspan.backend.page;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.BackendConfig;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.FindingsFile;
import io.meshspan.diagnosis.SendersFile;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(OpenPage.class)
@Tag("browser")
class NoDataPageTest {
  private final Chromium chromium;

  NoDataPageTest(Person person, Chromium chromium) {
    this.chromium = chromium;
    person.resetsBrowser();
  }

  /** Leaves the files of a backend whose only cluster fell silent while a loop was failing. */
  private static void writeSilentCluster(Path data) {
    long now = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    Diagnosis diagnosis = new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
    for (long time = now - 5 * MINUTE; time < now; time += SECOND) {
      if (time < now - 4 * MINUTE) {
        diagnosis.observe(
            List.of(
                span("oslo", "mape_k.cycle", Attribute.of("mape_k.cycle.outcome", "failed"), time),
                span("oslo", "runtime.status", Attribute.of("runtime.status.period", 1), time),
                span("riga", "runtime.status", Attribute.of("runtime.status.period", 1), time)),
            time);
      }
      var unused = diagnosis.evaluate(time);
    }
    new FindingsFile(data.resolve("findings.json")).write(diagnosis.findings(), now);
    new SendersFile(data.resolve("senders.json")).write(diagnosis.senders(now));
  }

  private static Span span(String node, String name, Attribute attribute, long time) {
    return Span.builder(new TraceId(1, time), new SpanId(time + (node + name).hashCode()), name)
        .times(time, time)
        .resource(
            new Resource(
                List.of(
                    Attribute.of("service.name", "ledger"), Attribute.of("mesh.node.id", node))))
        .attributes(List.of(attribute))
        .build();
  }

  @Test
  void anUnverifiedIncidentCanBeAccepted(@TempDir Path data) {
    writeSilentCluster(data);
    try (PageUnderTest page = PageUnderTest.on(BackendConfig.onFreePorts().withData(data))) {
      Person person = new Person(page::url, chromium);
      person.opens("/incident/1");
      person.sees("; unverified since ");

      person.clicks("button.accept");
      person.sees("stop alerting: Autonomic loop failing: oslo");
      person.types("input[name=by]", "Ada");

      person.sees("; accepted by Ada");
      assertThat(person.count("button.accept")).isZero();
      assertThat(person.text()).doesNotContain("Resolved");
      person.opens("/health/live"); // a live view would keep asking
    }
  }

  @Test
  void aSilentClusterAndItsIncidentsStayOpenUntilItIsForgotten(@TempDir Path data) {
    writeSilentCluster(data);
    try (PageUnderTest page = PageUnderTest.on(BackendConfig.onFreePorts().withData(data))) {
      Person person = new Person(page::url, chromium);
      person.opens("/");
      person.sees("Overview No data");
      assertThat(person.count(".pill.ok")).isZero();
      person.clicks(".incident-rows a[title^='No data from ledger (2 nodes)']");
      person.sees("Root cause No data from ledger (2 nodes)");
      person.sees(" Since ");
      person.sees("is no longer stored");

      person.clicks("button.forget");
      person.clicks("dialog button[type=submit]");

      person.sees("Closed without data");
      person.seesNoMore(" Since ");
      person.opens("/health/live"); // a live view would keep asking
    }
  }
}
