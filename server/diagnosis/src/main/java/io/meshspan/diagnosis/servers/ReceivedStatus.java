package io.meshspan.diagnosis.servers;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.verdict.Sentence;
import io.meshspan.diagnosis.verdict.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The partitions that suffer from one broker.
 *
 * @param leaders the statuses of those partitions' leaders
 * @param followers the followers that lag
 */
record Harm(String cause, List<Latest> leaders, Set<String> followers) {
  /**
   * Groups the followers that the leaders' statuses name by the broker at fault.
   *
   * @param lagsOf the followers that one status names
   */
  static List<Harm> byCause(
      List<Latest> statuses, Function<Latest, List<String>> lagsOf, Predicate<String> hasOwnFault) {
    Map<Lag, Latest> lags = new LinkedHashMap<>();
    statuses.forEach(
        status ->
            lagsOf
                .apply(status)
                .forEach(follower -> lags.put(new Lag(status.node().name(), follower), status)));
    List<Harm> harms = new ArrayList<>();
    Lag.byCause(lags.keySet(), hasOwnFault)
        .forEach(
            (cause, own) ->
                harms.add(
                    new Harm(
                        cause,
                        own.stream().map(lags::get).distinct().toList(),
                        own.stream().map(Lag::follower).collect(Collectors.toSet()))));
    return harms;
  }

  /** Whether the broker harms only as a leader. */
  boolean isOfLeader() {
    return !followers.contains(cause);
  }

  long count(String key) {
    return leaders.stream().mapToLong(each -> each.count(key)).sum();
  }

  /** For example {@code 334 partitions (orders-0, orders-3, …)}. */
  Statement partitions(String countKey, String namesKey) {
    return partitions(
        count(countKey), leaders.stream().flatMap(each -> each.names(namesKey).stream()).toList());
  }

  static Statement partitions(long count, List<String> names) {
    List<String> shown =
        names.stream().distinct().sorted().limit(3).map(name -> Texts.shortened(name, 60)).toList();
    String examples =
        shown.isEmpty()
            ? ""
            : " (" + String.join(", ", shown) + (count > shown.size() ? ", …)" : ")");
    return (count == 1 ? Sentence.ONE_PARTITION : Sentence.PARTITIONS).with(count, examples);
  }

  long lastSeen() {
    return leaders.stream().mapToLong(each -> each.span().endEpochNanos()).max().orElseThrow();
  }

  List<SpanRef> evidence() {
    return leaders.stream().limit(3).map(Latest::ref).toList();
  }
}
