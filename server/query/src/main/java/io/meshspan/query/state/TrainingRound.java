package io.meshspan.query.state;

import static io.meshspan.model.names.AttributeNames.FL_GLOBAL_MODEL_HASH;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A round of federated learning.
 *
 * @param report its aggregation, or its newest training while it has none
 * @param outvoted the clients that started from a model that no majority has
 */
public record TrainingRound(
    @JsonUnwrapped Report report,
    long round,
    boolean isAggregated,
    Optional<Double> loss,
    Optional<Double> accuracy,
    List<String> outvoted) {
  /** The latest training's rounds in the range, and its last aggregated one; the highest first. */
  public static Reports.State<TrainingRound> of(QueryService queries, TimeRange range) {
    return Reports.read(
            queries,
            range,
            Duration.ofDays(1),
            SpanNames.FL_AGGREGATION,
            SpanNames.FL_LOCAL_TRAINING)
        .replay(all -> ofMesh(all, range));
  }

  private static Stream<TrainingRound> ofMesh(List<Report> all, TimeRange range) {
    NavigableMap<Long, List<Report>> rounds = new TreeMap<>(Comparator.reverseOrder());
    for (Report each : all) {
      long round = each.number(AttributeNames.FL_ROUND);
      if (round >= 0) {
        if (beginsAgain(each, round, rounds)) {
          rounds.headMap(round, true).clear();
        }
        rounds.computeIfAbsent(round, any -> new ArrayList<>()).add(each);
      }
    }
    List<TrainingRound> known = rounds.values().stream().map(TrainingRound::ofSpans).toList();
    long last =
        known.stream()
            .filter(it -> it.isAggregated)
            .mapToLong(it -> it.round)
            .max()
            .orElse(Long.MAX_VALUE);
    return known.stream().filter(it -> it.round == last || range.contains(it.report.start()));
  }

  /**
   * A span of an earlier round is late, unless it precedes all known rounds, or repeats a training.
   * Where only the aggregator is traced, a repeated aggregation counts too.
   */
  private static boolean beginsAgain(
      Report next, long round, NavigableMap<Long, List<Report>> rounds) {
    if (rounds.lowerKey(round + 1) == null) {
      return false;
    }
    List<Report> own = rounds.getOrDefault(round, List.of());
    return round < rounds.lastKey() - 1
        || (next.is(SpanNames.FL_AGGREGATION)
            ? !own.isEmpty() && own.stream().allMatch(it -> it.is(SpanNames.FL_AGGREGATION))
            : own.stream()
                .anyMatch(
                    it ->
                        it.is(SpanNames.FL_LOCAL_TRAINING) && clientOf(it).equals(clientOf(next))));
  }

  private static String clientOf(Report report) {
    return report.optionalText(AttributeNames.FL_CLIENT_ID).orElse(report.node());
  }

  private static TrainingRound ofSpans(List<Report> own) {
    Optional<Report> aggregation =
        own.stream().filter(it -> it.is(SpanNames.FL_AGGREGATION)).reduce((a, b) -> b);
    List<Report> trainings =
        own.stream()
            .filter(
                it -> it.is(SpanNames.FL_LOCAL_TRAINING) && it.get(FL_GLOBAL_MODEL_HASH) != null)
            .toList();
    return new TrainingRound(
        aggregation.orElse(Reports.last(own)),
        own.get(0).number(AttributeNames.FL_ROUND),
        aggregation.isPresent(),
        aggregation.flatMap(it -> it.finite(AttributeNames.FL_LOSS)),
        aggregation.flatMap(it -> it.finite(AttributeNames.FL_ACCURACY)),
        Reports.outvoted(trainings, FL_GLOBAL_MODEL_HASH).map(TrainingRound::clientOf).toList());
  }
}
