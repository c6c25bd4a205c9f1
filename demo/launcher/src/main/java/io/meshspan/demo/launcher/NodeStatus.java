package io.meshspan.demo.launcher;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The last status that a node reported.
 *
 * @param role Raft role, for example {@code LEADER}; empty if unknown
 * @param term Raft term; 0 if unknown
 * @param forecasts accuracy of latency forecasts in the last minute; empty if there were none
 * @param ebpf where eBPF programs run: kernel, user_space or off; empty if unknown
 */
record NodeStatus(String role, long term, Optional<Forecasts> forecasts, String ebpf) {
  private static final Pattern FIELD = Pattern.compile("(\\w+)=(\\S+)");
  static final NodeStatus UNKNOWN = new NodeStatus("", 0, Optional.empty(), "");

  /** Parses a line such as {@code STATUS role=LEADER term=3 commit=42 peers=4}. */
  static NodeStatus parse(String line) {
    Map<String, String> fields = fields(line);
    return new NodeStatus(
        fields.getOrDefault("role", ""),
        (long) number(fields, "term").orElse(0),
        forecasts(fields),
        fields.getOrDefault("ebpf", ""));
  }

  /** The fields of a status line by name. */
  static Map<String, String> fields(String line) {
    return FIELD
        .matcher(line)
        .results()
        .collect(Collectors.toMap(field -> field.group(1), field -> field.group(2), (a, b) -> b));
  }

  private static Optional<Forecasts> forecasts(Map<String, String> fields) {
    OptionalDouble model = number(fields, "forecast_error");
    OptionalDouble average = number(fields, "average_error");
    if (model.isEmpty() || average.isEmpty()) {
      return Optional.empty();
    }
    long rounds = (long) number(fields, "model_rounds").orElse(0);
    return Optional.of(new Forecasts(rounds, model.getAsDouble(), average.getAsDouble()));
  }

  /** Returns empty if the field is missing or not a number. */
  private static OptionalDouble number(Map<String, String> fields, String name) {
    try {
      return OptionalDouble.of(Double.parseDouble(fields.getOrDefault(name, "")));
    } catch (NumberFormatException e) {
      return OptionalDouble.empty();
    }
  }

  /**
   * Mean errors of latency forecasts for the node's links.
   *
   * @param rounds rounds of federated learning in the model
   * @param modelErrorMillis error of the model
   * @param averageErrorMillis error of a moving average, for comparison
   */
  record Forecasts(long rounds, double modelErrorMillis, double averageErrorMillis) {
    /** The average over all nodes that report forecasts. */
    static Optional<Forecasts> average(List<NodeStatus> nodes) {
      List<Forecasts> all = nodes.stream().flatMap(node -> node.forecasts().stream()).toList();
      if (all.isEmpty()) {
        return Optional.empty();
      }
      return Optional.of(
          new Forecasts(
              all.stream().mapToLong(Forecasts::rounds).max().orElseThrow(),
              all.stream().mapToDouble(Forecasts::modelErrorMillis).average().orElseThrow(),
              all.stream().mapToDouble(Forecasts::averageErrorMillis).average().orElseThrow()));
    }
  }

  boolean isLeader() {
    return role.equals("LEADER");
  }
}
