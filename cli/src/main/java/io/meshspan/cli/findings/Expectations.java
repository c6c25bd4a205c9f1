package io.meshspan.cli.findings;

import io.meshspan.conventions.yaml.Spelling;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options {@code --expect} and {@code --expect-no}, which test rules on files of spans. */
final class Expectations {
  @Option(
      names = "--expect",
      paramLabel = "KIND",
      split = ",",
      description =
          "Tests a rule: the exit code is 1 unless the files give a finding of this kind.")
  private List<String> firing = List.of();

  @Option(
      names = "--expect-no",
      paramLabel = "KIND",
      split = ",",
      description =
          "The exit code is 1 if the files give a finding of this kind, or have no value that its rule compares.")
  private List<String> quiet = List.of();

  boolean isSet() {
    return !firing.isEmpty() || !quiet.isEmpty();
  }

  /** Returns a message for each expectation that a replay has not met. */
  List<String> failures(DiagnosisSettings settings, Replay replay, List<Finding> findings) {
    Map<String, FindingKind> kinds = settings.kinds().with(settings.rules().ownKinds()).byName();
    List<String> failures = new ArrayList<>();
    for (String kind : Stream.concat(firing.stream(), quiet.stream()).distinct().toList()) {
      Optional<Finding> found =
          findings.stream().filter(each -> each.report().kind().equals(kind)).findFirst();
      if (!kinds.containsKey(kind)) {
        failures.add(
            "unknown kind " + Spelling.quote(kind) + "; " + Spelling.advice(kind, kinds.keySet()));
      } else if (settings.ignoredKinds().contains(kind)) {
        failures.add(kind + " was not tested: the settings ignore it");
      } else if (found.isPresent() && quiet.contains(kind)) {
        failures.add("expected no " + kind + ", but found: " + found.get().report().sentence());
      } else if (found.isEmpty()) {
        // Otherwise a mistyped name would pass as a quiet rule.
        FindingKind rule = kinds.get(kind);
        List<String> gaps =
            Stream.concat(replay.missingFor(rule).stream(), replay.limitsOf(List.of(rule)))
                .toList();
        gaps.forEach(each -> failures.add(kind + " was not tested: " + each));
        if (gaps.isEmpty() && firing.contains(kind)) {
          failures.add(
              "expected "
                  + kind
                  + ", but it did not fire; compare its threshold, \"for\" and \"reports\" with the spans");
        }
      }
    }
    return failures;
  }
}
