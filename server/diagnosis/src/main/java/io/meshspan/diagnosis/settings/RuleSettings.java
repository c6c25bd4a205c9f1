package io.meshspan.diagnosis.settings;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingMatcher;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The section {@code rules} of a settings file.
 *
 * @param registered the kinds of the registry, including those of the user's families
 * @param ownKinds the kinds that the operator declares
 * @param tunings by kind; a later one overrides an earlier one
 * @param warnings why rules that are valid may never fire; each names its line
 */
public record RuleSettings(
    FindingKinds registered,
    List<FindingKind> ownKinds,
    Map<String, List<Tuning>> tunings,
    List<String> warnings) {

  /** Leaves these kinds as they are declared. */
  public static RuleSettings of(FindingKinds registered) {
    return new RuleSettings(registered, List.of(), Map.of(), List.of());
  }

  /** Whether findings fire alerts. By default all do, except hints. */
  public enum AlertMode {
    TRUE,
    FALSE,
    DEFAULT
  }

  /** What the operator has set for the findings that one of the matchers selects, or for all. */
  public record Tuning(
      List<FindingMatcher> matchers,
      Limits limits,
      Optional<AlertMode> alert,
      Optional<Severity> severity,
      Optional<String> runbook) {}

  /** Overrides the defaults with what is set for this finding. */
  public Limits limits(FindingKey key, Limits defaults) {
    return tunings.containsKey(key.kind())
        ? matching(key).map(Tuning::limits).reduce(defaults, Limits::with)
        : defaults;
  }

  public AlertMode alertMode(FindingKey key) {
    return last(key, Tuning::alert).orElse(AlertMode.DEFAULT);
  }

  public Optional<Severity> severity(FindingKey key) {
    return last(key, Tuning::severity);
  }

  /** A URL, which may have placeholders. */
  public Optional<String> runbook(FindingKey key) {
    return last(key, Tuning::runbook);
  }

  private <T> Optional<T> last(FindingKey key, Function<Tuning, Optional<T>> setting) {
    return matching(key)
        .flatMap(each -> setting.apply(each).stream())
        .reduce((earlier, later) -> later);
  }

  public boolean mutes(FindingKey key) {
    return alertMode(key) == AlertMode.FALSE;
  }

  private Stream<Tuning> matching(FindingKey key) {
    return tunings.getOrDefault(key.kind(), List.of()).stream()
        .filter(
            each ->
                each.matchers().isEmpty() || each.matchers().stream().anyMatch(it -> it.test(key)));
  }
}
