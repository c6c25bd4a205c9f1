package io.meshspan.backend.page;

import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.family.Families;
import io.meshspan.codegen.json.RegistryJson;
import io.meshspan.codegen.registry.FamilyFolder;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A user's family, whose spans come without a status, as from a sender in another language. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class OwnFamilyPageTest {
  private static final Path FAMILY =
      Path.of("../../conventions/codegen/src/test/resources/format-1/dht.yaml");
  private static final String TRACE = "00000000000000000000000000000d47";

  private final Chromium chromium;
  private PageUnderTest page;
  private Person person;
  @TempDir Path folder;

  OwnFamilyPageTest(Chromium chromium) {
    this.chromium = chromium;
  }

  private void start(String yaml) throws IOException {
    start("dht.yaml", yaml);
  }

  private void start(String file, String yaml) throws IOException {
    Families families =
        Families.of(
            RegistryJson.withoutOpenTelemetry(
                FamilyFolder.load(Files.writeString(folder.resolve(file), yaml))));
    page =
        PageUnderTest.on(
            BackendConfig.onFreePorts()
                .withFamilies(families, DiagnosisSettings.defaultsFor(families.kinds())));
    TraceScript trace = new TraceScript(TRACE, System.currentTimeMillis() - 1_000);
    lookup(trace, -1, "oslo", 2, "found");
    lookup(trace, 0, "oslo", 6, "found");
    lookup(trace, 0, "riga", 12, "gave_up");
    trace
        .span(0, "lima", "dht.lookup", "CLIENT", 0, 900)
        .with("dht.hops", "many")
        .with("dht.extra", 1);
    page.sends(trace);
    person = new Person(page::url, chromium);
    person.resetsBrowser();
  }

  private static void lookup(TraceScript trace, int parent, String node, int hops, String outcome) {
    trace
        .span(parent, node, "dht.lookup", "CLIENT", 0, 900)
        .with("dht.key", "key-7")
        .with("dht.hops", hops)
        .with("dht.wait", 1)
        .with("dht.result", outcome);
  }

  @AfterEach
  void stop() {
    try {
      person.hasNoComplaintFromTheBrowser();
      person.opens("/health/live"); // a live view would keep asking
    } finally {
      page.close();
    }
  }

  @Test
  void itsViewHasFiguresTablesAndStates() throws IOException {
    start(Files.readString(FAMILY));
    person.opens("/protocols/dht");

    person.sees("Failed 25 %");
    person.sees("Key Median Result");
    person.sees("key-7 900 µs");
    person.seesMark("oslo", "found");
  }

  @Test
  void theOverviewLeadsToItsViewAndItsIncidentHasItsChart() throws IOException {
    start(Files.readString(FAMILY));
    person.watches("/");
    person.clicks("a[href^='/protocols/dht']");

    person.sees("2 found, 1 gave up");
    person.seesMark("riga", "gave up. 1 span, 1 error");
    person.seesMark("oslo", ": 6. 2 spans");
    person.seesMark("Wait per hop", ": 150");
    person.seesMark("key-7", ": 2. 2 spans");

    person.watches("/incidents");
    person.clicks(".incident-rows a");
    person.sees("gave up on key-7.");
    person.sees("Most hops");
  }

  @Test
  void aViewWithoutFiguresMarksTheMinorityOfAnInvariant() throws IOException {
    start("paxos.yaml", Files.readString(Path.of("../../examples/paxos/families/paxos.yaml")));
    TraceScript trace = new TraceScript(TRACE.replace('d', 'e'), System.currentTimeMillis());
    for (String node : List.of("lima", "oslo", "riga")) {
      trace
          .span(-1, node, "paxos.propose", "INTERNAL", 0, 900)
          .with("paxos.slot", 4)
          .with("paxos.value", node.equals("riga") ? "tea" : "milk");
    }
    page.sends(trace);
    person.watches("/protocols/paxos");

    person.sees("Two values chosen riga not in the majority");
    person.waits(
        """
        (({areas, marks}) => areas.length === 1 && marks.some(mark => mark.label.startsWith('riga,')
          && mark.y > areas[0].y && mark.y < areas[0].y + areas[0].height))(all(document, 'mark-chart')[0].scene)""");
  }

  @Test
  void withoutAViewItsDurationsAndNumbersAreCharted() throws IOException {
    start(Files.readString(FAMILY).replaceAll("(?s)\nview:.*", ""));
    person.opens("/protocols/dht");

    person.sees("dht.lookup: mean duration");
    person.seesMark("oslo", ": 4. 2 spans");
  }

  @Test
  void theLastValueHoldsUntilTheNextOne() throws IOException {
    start(Files.readString(FAMILY).replace("statistic: max", "statistic: last"));
    TraceScript earlier =
        new TraceScript(TRACE.replace('d', 'e'), System.currentTimeMillis() - 120_000);
    lookup(earlier, -1, "riga", 3, "found");
    page.sends(earlier);
    person.opens("/protocols/dht");

    person.waits(
        """
        all(document, 'mark-chart').some(chart => chart.label.startsWith('Most hops') && chart.scene.lines.some(
          ({points: [a, b, c]}) => c && a[0] < b[0] && a[1] === b[1] && b[0] === c[0] && b[1] > c[1]))""");
  }

  @Test
  void itsSpansAreDescribedAndChecked() throws IOException {
    start(Files.readString(FAMILY));
    person.opens("/health");
    person.sees("2 span problems");
    person.sees("Undeclared names 1");
    person.sees("dht.hops is \"many\", but must be of type int");

    person.clicks("a[href^='/trace/" + TRACE + "']");
    person.sees("Nodes asked.");
  }
}
