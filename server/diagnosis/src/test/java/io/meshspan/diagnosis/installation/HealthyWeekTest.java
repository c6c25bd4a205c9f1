package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Part.DAY;
import static io.meshspan.diagnosis.installation.Part.HOUR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HealthyWeekTest {
  private static final int RESTART_DAY = 5;

  @Test
  @Tag("soak")
  void aWeekOfALargeInstallationFiresAlertsOnlyForItsFaults(@TempDir Path data) {
    TextbookComparison comparison = new TextbookComparison(7);
    runWeek(comparison, 14, data, LargeInstallation.partsOfWeek(comparison));
  }

  @Test
  @Tag("soak")
  void applicationsAloneFireAlertsOnlyForTheirFaultsInAWeek(@TempDir Path data) {
    TextbookComparison comparison = new TextbookComparison(7);
    runWeek(comparison, 5, data, new ServiceCluster(80), new JvmServices(), comparison);
  }

  private static void runWeek(
      TextbookComparison comparison, int otherFaults, Path data, Part... parts) {
    Installation installation = new Installation(0, parts);
    long[] heap = new long[8];

    for (int day = 1; day <= 7; day++) {
      installation.runUntil(day * DAY);
      heap[day] = liveHeap();
      System.out.printf(
          "day %d: %,d spans, %.1f MB, false alerts %s, hints %s%n",
          day,
          installation.spans(),
          heap[day] / 1e6,
          installation.falseAlerts(),
          installation.hints());
      if (day == RESTART_DAY) {
        installation.runUntil(day * DAY + 3 * HOUR / 2); // while the nightly jobs run
        installation.restartBackend(data);
      }
    }

    List<Part.Fault> others =
        installation.faults().filter(each -> !comparison.faults().contains(each)).toList();
    others.forEach(
        each ->
            System.out.printf(
                "%s %s: %s%n",
                each.kind(),
                each.subject(),
                installation.delayOf(each).map(seconds -> seconds + " s").orElse("missed")));
    comparison.print(installation);
    assertSoftly(
        softly -> {
          softly.assertThat(installation.falseAlerts()).isEmpty();
          softly
              .assertThat(others)
              .hasSize(otherFaults)
              .allMatch(it -> installation.delayOf(it).isPresent());
          comparison.assertNoFaultIsFoundLater(installation, softly);
          softly
              .assertThat(Math.max(heap[RESTART_DAY], heap[7]))
              .isLessThan(heap[3] + heap[3] / 20);
        });
  }

  @Test
  @Tag("soak")
  void faultsOfServicesAreFoundNoLaterThanByTextbookAlerts(@TempDir Path data) {
    TextbookComparison comparison = new TextbookComparison(3);
    Installation installation = new Installation(0, comparison);

    for (int end : new int[] {DAY, 2 * DAY, comparison.end()}) {
      installation.runUntil(end);
      System.out.printf(
          "until %s: %,d spans, hints %s%n",
          Installation.time(end), installation.spans(), installation.hints());
      if (end == DAY) {
        installation.runUntil(end + 3 * HOUR / 2);
        installation.restartBackend(data);
      }
    }

    comparison.print(installation);
    installation.falseAlerts().forEach(each -> System.out.println("Meshspan: " + each));
    assertSoftly(
        softly -> {
          softly.assertThat(installation.falseAlerts()).isEmpty();
          comparison.assertNoFaultIsFoundLater(installation, softly);
        });
  }

  @Test
  void groupsOfEachHabitFireAlertsOnlyForTheirFaults() {
    KafkaBrokers brokers = new KafkaBrokers(3);
    KafkaGroups groups = new KafkaGroups(30, brokers);
    int first = groups.faults().get(0).from();
    Installation installation = new Installation(first - 600, brokers, groups);

    installation.runUntil(first + 1_200);

    assertThat(installation.falseAlerts()).isEmpty();
    assertThat(groups.faults())
        .hasSize(4)
        .allMatch(each -> installation.delayOf(each).orElseThrow() < 180);
  }

  /** The serial collector compacts the whole heap only in every fourth collection. */
  private static long liveHeap() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      System.gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least;
  }
}
