package io.meshspan.diagnosis.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares all alerts and hints of each recording, and the verdicts on its faults, with {@code
 * NAME.incidents} beside it. Those files record what the diagnosis does, including its mistakes.
 */
@Tag("reference")
final class PinnedRecordingsTest {
  private static final String UPDATE = "./mvnw -Pquick,reference -pl server/diagnosis -am test";
  private static final Pattern PERCENT = Pattern.compile("(?<![\\d.])(\\d{3,9}) %");

  @ParameterizedTest
  @MethodSource("io.meshspan.diagnosis.Recording#all")
  void aRecordingGivesExactlyItsPinnedIncidents(Path recording) throws IOException {
    Scorecard card = Scoreboard.play(recording);
    assertThat(card.notices().stream().flatMap(each -> each.incident().texts()))
        .noneMatch(PinnedRecordingsTest::hasImpossibleShare);
    String actual =
        Stream.of(
                Stream.of("# Written by " + UPDATE),
                card.notices().stream().map(Scoreboard::describe),
                card.verdicts().stream().map(PinnedRecordingsTest::describe))
            .flatMap(lines -> lines)
            .collect(Collectors.joining("\n", "", "\n"));
    Path pinned = recording.resolveSibling(Recording.nameOf(recording) + ".incidents");
    if (Boolean.getBoolean("reference.update")) {
      Files.writeString(pinned, actual);
    }

    assertThat(pinned).as("if the change is intended, run %s", UPDATE).hasContent(actual);
  }

  private static boolean hasImpossibleShare(String text) {
    return PERCENT.matcher(text).results().anyMatch(each -> Integer.parseInt(each.group(1)) > 100);
  }

  private static String describe(Verdict verdict) {
    String result =
        verdict.isNamed() ? "named" : verdict.isDetected() ? "detected, not named" : "missed";
    return "fault " + verdict.fault().name() + ": " + result;
  }
}
