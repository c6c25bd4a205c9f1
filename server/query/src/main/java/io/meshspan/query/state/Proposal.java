package io.meshspan.query.state;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A proposal of a DAO, with all its votes so far.
 *
 * @param report its first
 * @param weights by choice; in the token's smallest unit if {@code isRaw}
 * @param voters the nodes that have reported each choice
 * @param received the votes that count toward the quorum
 * @param outcome also "open", "no quorum", or "unknown" if only clients report
 */
public record Proposal(
    @JsonUnwrapped Report report,
    String id,
    Optional<String> dao,
    Optional<String> change,
    Map<String, Double> weights,
    boolean isRaw,
    Map<String, Set<String>> voters,
    double received,
    Optional<Double> needed,
    String outcome) {
  private static final Set<String> UNDECIDED = Set.of("open", "unknown");

  /** Those that are undecided, or have a span in the range; the newest first. */
  public static Reports.State<Proposal> of(QueryService queries, TimeRange range) {
    return Reports.read(
            queries,
            range,
            Duration.ofDays(14),
            SpanNames.DAO_PROPOSAL_CREATE,
            SpanNames.DAO_VOTE_CAST,
            SpanNames.DAO_QUORUM_CHECK,
            SpanNames.DAO_PROPOSAL_EXECUTE)
        .replay(
            all ->
                Reports.groups(all, it -> it.text(AttributeNames.DAO_PROPOSAL_ID)).stream()
                    .flatMap(same -> Reports.groupsByOptional(same, AttributeNames.DAO_ID).stream())
                    .filter(
                        own ->
                            range.contains(Reports.last(own).start())
                                || UNDECIDED.contains(outcomeOf(own)))
                    .map(Proposal::tally)
                    .sorted(Comparator.comparingLong(it -> -it.report.start())));
  }

  private static Proposal tally(List<Report> own) {
    List<Report> votes =
        own.stream().filter(it -> it.is(SpanNames.DAO_VOTE_CAST) && !it.hasError()).toList();
    Map<String, Double> weights = new TreeMap<>();
    Map<String, Set<String>> voters = new TreeMap<>();
    // Every node may report a vote, and only the last of an account counts.
    for (List<Report> same :
        Reports.groups(
            votes,
            it ->
                it.get(AttributeNames.DAO_VOTER) == null
                    ? it
                    : it.text(AttributeNames.DAO_VOTER))) {
      Report vote = Reports.last(same);
      String choice = vote.text(AttributeNames.DAO_VOTE_CHOICE);
      Optional<Double> weight =
          vote.finite(AttributeNames.DAO_VOTE_WEIGHT)
              .or(() -> vote.finite(AttributeNames.DAO_VOTE_RAW_WEIGHT));
      weights.merge(choice, weight.orElse(1.0), Double::sum);
      same.stream()
          .filter(it -> it.text(AttributeNames.DAO_VOTE_CHOICE).equals(choice))
          .forEach(it -> voters.computeIfAbsent(choice, any -> new TreeSet<>()).add(it.node()));
    }
    Optional<Report> check =
        own.stream().filter(it -> it.is(SpanNames.DAO_QUORUM_CHECK)).reduce((a, b) -> b);
    double counted =
        Stream.of(EnumValues.DAO_VOTE_CHOICE_FOR, EnumValues.DAO_VOTE_CHOICE_ABSTAIN)
            .mapToDouble(choice -> weights.getOrDefault(choice, 0.0))
            .sum();
    return new Proposal(
        own.get(0),
        own.get(0).text(AttributeNames.DAO_PROPOSAL_ID),
        Reports.latest(own, AttributeNames.DAO_ID),
        Reports.latest(own, AttributeNames.DAO_PROPOSAL_CHANGE)
            .or(() -> Reports.latest(own, AttributeNames.DAO_PROPOSAL_TYPE)),
        weights,
        Reports.latest(votes, AttributeNames.DAO_VOTE_RAW_WEIGHT).isPresent(),
        voters,
        check.flatMap(it -> it.finite(AttributeNames.DAO_VOTES_RECEIVED)).orElse(counted),
        check.flatMap(it -> it.finite(AttributeNames.DAO_VOTES_NEEDED)),
        outcomeOf(own));
  }

  /** A second attempt to execute a proposal fails, and changes nothing. */
  private static String outcomeOf(List<Report> own) {
    String executed = EnumValues.DAO_PROPOSAL_OUTCOME_EXECUTED;
    if (own.stream()
        .anyMatch(it -> it.text(AttributeNames.DAO_PROPOSAL_OUTCOME).equals(executed))) {
      return executed;
    }
    return Reports.latest(own, AttributeNames.DAO_QUORUM_REACHED).orElse("").equals("false")
        ? "no quorum"
        : Reports.latest(own, AttributeNames.DAO_PROPOSAL_OUTCOME)
            .orElse(own.get(0).series().kind() == SpanKind.CLIENT ? "unknown" : "open");
  }
}
