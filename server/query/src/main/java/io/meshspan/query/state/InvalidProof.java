package io.meshspan.query.state;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An invalid Merkle proof. Its maker and its verifiers each have a span with its leaf, in one
 * trace.
 *
 * @param report the maker's if that is known, else a verifier's
 */
public record InvalidProof(@JsonUnwrapped Report report, Optional<String> maker) {
  public static Reports.State<InvalidProof> of(QueryService queries, TimeRange range) {
    return Reports.read(queries, range, Duration.ZERO, SpanNames.LEDGER_MERKLE_PROOF)
        .replay(
            all ->
                Reports.groups(
                        all, it -> List.of(it.trace(), it.text(AttributeNames.LEDGER_MERKLE_LEAF)))
                    .stream()
                    .filter(
                        own ->
                            own.stream()
                                .anyMatch(
                                    it ->
                                        it.text(AttributeNames.LEDGER_MERKLE_VALID)
                                            .equals("false")))
                    .map(InvalidProof::ofSpans));
  }

  /** A span that has failed is a rejection. Of the others, the maker's ends first. */
  private static InvalidProof ofSpans(List<Report> own) {
    Optional<Report> made =
        own.stream()
            .filter(it -> own.size() > 1 && !it.hasError())
            .min(Comparator.comparingLong(it -> it.start() + it.durationNanos()));
    return new InvalidProof(made.orElse(own.get(0)), made.map(Report::node));
  }
}
