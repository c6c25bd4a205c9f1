package io.meshspan.sdk.sampling;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Sampling ratios for some operations, in front of another policy: {@code raft.leader_election=1,
 * mesh.*=0.05, *=0.5}. The first matching rule applies. A star is only allowed at the end.
 */
final class RulePolicy implements SamplingPolicy {
  private static final String WILDCARD = "*";

  private final List<Rule> rules;
  private final SamplingPolicy fallback;

  record Rule(String pattern, boolean isExact, RejectionThreshold threshold) {
    boolean matches(String operation) {
      return isExact ? operation.equals(pattern) : operation.startsWith(pattern);
    }

    String description() {
      return pattern + (isExact ? "" : WILDCARD) + "=" + threshold.probability();
    }
  }

  private RulePolicy(List<Rule> rules, SamplingPolicy fallback) {
    this.rules = rules;
    this.fallback = fallback;
  }

  /**
   * Parses comma-separated rules.
   *
   * @throws IllegalArgumentException for an invalid rule
   */
  static SamplingPolicy parse(String text, SamplingPolicy fallback) {
    List<Rule> rules = new ArrayList<>();
    for (String each : text.split(",", -1)) {
      if (!each.isBlank()) {
        rules.add(rule(each.strip()));
      }
    }
    return rules.isEmpty() ? fallback : new RulePolicy(List.copyOf(rules), fallback);
  }

  private static Rule rule(String text) {
    int equals = text.lastIndexOf('=');
    String pattern = equals < 0 ? "" : text.substring(0, equals).strip();
    int star = pattern.indexOf(WILDCARD);
    if (pattern.isEmpty() || (star >= 0 && star < pattern.length() - 1)) {
      throw new IllegalArgumentException(
          "\""
              + text
              + "\" is invalid; use rules such as raft.leader_election=1 or mesh.*=0.05 with a star"
              + " at the end");
    }
    boolean isExact = star < 0;
    return new Rule(
        isExact ? pattern : pattern.substring(0, star),
        isExact,
        RejectionThreshold.keeping(probability(text, equals + 1)));
  }

  private static double probability(String rule, int from) {
    String text = rule.substring(from).strip();
    try {
      double probability = Double.parseDouble(text);
      if (probability >= 0 && probability <= 1) {
        return probability;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new IllegalArgumentException(
        "\"" + rule + "\": the probability must be 0 to 1, got \"" + text + "\"");
  }

  @Override
  public RejectionThreshold threshold(String operation) {
    for (Rule rule : rules) {
      if (rule.matches(operation)) {
        return rule.threshold();
      }
    }
    return fallback.threshold(operation);
  }

  @Override
  public void traceStarted(String operation, boolean isKept) {
    if (rules.stream().noneMatch(rule -> rule.matches(operation))) {
      fallback.traceStarted(operation, isKept);
    } else if (isKept) {
      fallback.traceContinued(); // not controlled by the fallback, like a continued trace
    }
  }

  @Override
  public void traceContinued() {
    fallback.traceContinued();
  }

  @Override
  public String description() {
    return rules.stream().map(Rule::description).collect(Collectors.joining(","))
        + ","
        + fallback.description();
  }
}
