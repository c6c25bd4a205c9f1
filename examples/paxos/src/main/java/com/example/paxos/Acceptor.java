package com.example.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.api.Meshspan;
import io.meshspan.api.propagation.TraceContext;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Votes on ballots. It logs each vote before it answers, but this example never reads the log. */
final class Acceptor implements AutoCloseable {
  record Proposal(long ballot, String value) {}

  /** A promise, with the proposal that the acceptor has accepted before. */
  record Promise(Optional<Proposal> accepted) {}

  private final PaxosSpans paxos;
  private final FileChannel log;
  private final Map<Long, Long> promised = new HashMap<>();
  private final Map<Long, Proposal> accepted = new HashMap<>();

  Acceptor(Meshspan meshspan, Path log) throws IOException {
    this.paxos = PaxosSpans.of(meshspan);
    this.log = FileChannel.open(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  synchronized Optional<Promise> prepare(TraceContext proposer, long slot, long ballot) {
    return paxos
        .continuing(proposer)
        .prepare(slot, ballot)
        .call(
            span -> {
              Vote vote = vote(slot, ballot, "promise", span::exceptionType);
              Optional<Proposal> earlier = Optional.ofNullable(accepted.get(slot));
              earlier.ifPresent(each -> span.value(each.value()));
              span.outcome(vote);
              return vote == Vote.GRANTED ? Optional.of(new Promise(earlier)) : Optional.empty();
            });
  }

  synchronized boolean accept(TraceContext proposer, long slot, Proposal proposal) {
    return paxos
        .continuing(proposer)
        .accept(slot, proposal.ballot())
        .call(
            span -> {
              Vote vote =
                  vote(slot, proposal.ballot(), "accept " + proposal.value(), span::exceptionType);
              if (vote == Vote.GRANTED) {
                accepted.put(slot, proposal);
              }
              return span.value(proposal.value()).outcome(vote).result(vote == Vote.GRANTED);
            });
  }

  private Vote vote(long slot, long ballot, String entry, Consumer<String> onError) {
    if (ballot < promised.getOrDefault(slot, 0L)) {
      return Vote.PREEMPTED;
    }
    try {
      log.write(UTF_8.encode(slot + " " + ballot + " " + entry + "\n"));
      log.force(false);
    } catch (IOException e) {
      onError.accept(e.getClass().getName());
      return Vote.STORAGE_ERROR;
    }
    promised.put(slot, ballot);
    return Vote.GRANTED;
  }

  /** Closes the log, so that all further writes fail. */
  @Override
  public void close() throws IOException {
    log.close();
  }
}
