package io.meshspan.demo.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultScheduleFileTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aFileFromWindowsWithPastedValuesIsRead(String charset) throws IOException {
    String text = "\ufeff30.0s delay node-1--node-2 by 300.0ms for \"10s\" # Köln\r\n";
    Path file = Files.write(folder.resolve("faults"), text.getBytes(charset));
    assertThat(
            FaultScheduleFile.read(file, FaultKind.ALL)
                .next(Duration.ofSeconds(30), kind -> List.of()))
        .contains(
            new Fault(
                FaultKind.of("delay"),
                "node-1--node-2",
                Duration.ofSeconds(10),
                Duration.ofMillis(300),
                Fault.DEFAULT_SHARE));
  }

  @ParameterizedTest
  @CsvSource({"'', this file is empty", "30s pause node-1 # Köln, this file is not UTF-8 text"})
  void aRefusalNamesTheCause(String text, String cause) throws IOException {
    Path file = Files.writeString(folder.resolve("faults"), text, ISO_8859_1);
    assertThatThrownBy(() -> FaultScheduleFile.read(file, FaultKind.ALL))
        .hasMessageContaining(file + ": " + cause);
  }

  @Test
  void aFaultThatTheDemoLacksIsReportedWithThoseThatItHas() {
    String text = "1s kill leader\n9s drop kafka-1--kafka-2";
    assertThatThrownBy(() -> FaultScheduleFile.parse(Path.of("faults"), text, KafkaFaults.KINDS))
        .hasMessage(
            "faults line 2: This demo has no fault \"drop\"; there are kill, pause, delay, cut,"
                + " partition, stuck-partition, slow-group, empty-group, rebalance-storm,"
                + " open-transaction, locked-directory.");
  }

  @ParameterizedTest
  @CsvSource({"1s kill leader, PT20S", "1s slow-group billing, PT5M"})
  void theDefaultDurationDependsOnTheKind(String line, Duration time) {
    FaultSchedule schedule = FaultScheduleFile.parse(Path.of("faults"), line, KafkaFaults.KINDS);
    assertThat(schedule.next(Duration.ofSeconds(1), kind -> List.of()).map(Fault::time))
        .contains(time);
  }
}
