package com.example.paxos;

import com.example.paxos.Acceptor.Promise;
import com.example.paxos.Acceptor.Proposal;
import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Runs both phases of Paxos against all acceptors. */
final class Proposer {
  private static final int MAX_ROUNDS = 3;

  private final PaxosSpans paxos;
  private final List<Acceptor> acceptors;
  private final int index;
  private boolean ignoresAcceptedValues;
  private BooleanSupplier network = () -> true;

  /** Each proposer needs another {@code index}, from 0 and below the number of acceptors. */
  Proposer(Meshspan meshspan, int index, List<Acceptor> acceptors) {
    this.paxos = PaxosSpans.of(meshspan);
    this.acceptors = acceptors;
    this.index = index;
  }

  /** Plants a classic bug: in phase 2 it proposes its own value, whatever was accepted before. */
  void ignoreAcceptedValues() {
    ignoresAcceptedValues = true;
  }

  /** For a simulation, which decides for each message to or from another node if it arrives. */
  void useNetwork(BooleanSupplier delivers) {
    network = delivers;
  }

  /** Returns the slot's value, which may be another proposer's; empty without a quorum. */
  Optional<String> propose(long slot, String value) {
    return paxos
        .propose(slot)
        .call(
            span -> {
              Optional<String> chosen = Optional.empty();
              int rounds = 0;
              while (chosen.isEmpty() && rounds < MAX_ROUNDS) {
                rounds++;
                // No two proposers use the same ballot.
                long ballot = (long) rounds * acceptors.size() + index;
                chosen = tryBallot(span.trace(), slot, ballot, value);
              }
              span.rounds(rounds).outcome(ProposalOutcome.NO_QUORUM);
              chosen.ifPresent(
                  each ->
                      span.value(each)
                          .outcome(
                              each.equals(value)
                                  ? ProposalOutcome.CHOSEN
                                  : ProposalOutcome.ADOPTED));
              return chosen;
            });
  }

  private Optional<String> tryBallot(TraceContext trace, long slot, long ballot, String own) {
    List<Promise> promises =
        askAll(each -> each.prepare(trace, slot, ballot)).stream()
            .flatMap(Optional::stream)
            .toList();
    if (!isMajority(promises.size())) {
      return Optional.empty();
    }
    // A value that an acceptor has accepted may already be chosen.
    String value =
        promises.stream()
            .flatMap(each -> each.accepted().stream())
            .filter(any -> !ignoresAcceptedValues)
            .max(Comparator.comparingLong(Proposal::ballot))
            .map(Proposal::value)
            .orElse(own);
    Proposal proposal = new Proposal(ballot, value);
    long votes =
        askAll(each -> each.accept(trace, slot, proposal)).stream().filter(it -> it).count();
    return isMajority(votes) ? Optional.of(value) : Optional.empty();
  }

  /** Returns the replies that arrive. An acceptor has voted even if its reply is lost. */
  private <T> List<T> askAll(Function<Acceptor, T> request) {
    List<T> replies = new ArrayList<>();
    for (Acceptor each : acceptors) {
      boolean isLocal = each.equals(acceptors.get(index));
      if (isLocal || network.getAsBoolean()) {
        T reply = request.apply(each);
        if (isLocal || network.getAsBoolean()) {
          replies.add(reply);
        }
      }
    }
    return replies;
  }

  private boolean isMajority(long votes) {
    return votes > acceptors.size() / 2;
  }
}
