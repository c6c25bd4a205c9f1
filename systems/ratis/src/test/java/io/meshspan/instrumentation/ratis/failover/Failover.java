package io.meshspan.instrumentation.ratis.failover;

import io.meshspan.api.FreePorts;
import io.meshspan.api.Meshspan;
import io.meshspan.instrumentation.ratis.TracedWrites;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.trace.TraceConfigKeys;
import org.apache.ratis.util.TimeDuration;

/**
 * The client: {@code Failover writes kills directory}. A process of its own, since Ratis's tracing
 * is enabled per process. Writes in bursts; during a burst, a leader is killed, and restarted once
 * there is another leader.
 */
final class Failover {
  private static final int BURST = 3;
  private static final long TIMEOUT_SECONDS = 60;

  private final Path directory;
  private final Peers peers;
  private final Processes processes;
  private final Tracer application;
  private int written;

  private Failover(Path directory, Tracer application) throws IOException {
    this.directory = directory;
    this.application = application;
    this.peers = new Peers(List.of(FreePorts.one(), FreePorts.one(), FreePorts.one()));
    this.processes = new Processes(peers, directory);
  }

  public static void main(String[] arguments) throws Exception {
    int writes = Integer.parseInt(arguments[0]);
    int kills = Integer.parseInt(arguments[1]);
    Path directory = Path.of(arguments[2]);
    Tracer application = Telemetry.toFile(directory, "client.0").getTracer("application");
    Failover failover = new Failover(directory, application);
    try {
      failover.run(writes, kills);
    } finally {
      failover.processes.end();
    }
    System.out.print(Comparison.read(directory).table(writes, kills));
    System.exit(0);
  }

  private void run(int writes, int kills) throws Exception {
    for (String id : peers.ids()) {
      processes.start(id);
    }
    try (RaftClient client = client()) {
      String leader = leaderThatAnswers(burst(client, 1));
      for (int round = 1; round <= kills; round++) {
        writeUntil(client, writes * round / (kills + 1));
        List<CompletableFuture<RaftClientReply>> crossing = burst(client, BURST);
        processes.kill(leader);
        crossing.addAll(burst(client, BURST));
        String next = leaderThatAnswers(crossing);
        processes.start(leader);
        leader = next;
      }
      writeUntil(client, writes);
    }
    awaitApplied();
  }

  private void writeUntil(RaftClient client, int count) throws Exception {
    while (written < count) {
      leaderThatAnswers(burst(client, Math.min(BURST, count - written)));
    }
  }

  private List<CompletableFuture<RaftClientReply>> burst(RaftClient client, int size) {
    List<CompletableFuture<RaftClientReply>> replies = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      Span span = application.spanBuilder("write").setNoParent().startSpan();
      // The payload contains the span's ID, for the servers' journals.
      String payload = written++ + " " + span.getSpanContext().getSpanId();
      replies.add(
          Context.current()
              .with(span)
              .wrapSupplier(
                  () ->
                      TracedWrites.of(Meshspan.global(), client)
                          .sendAsync(Message.valueOf(payload)))
              .get()
              .whenComplete((reply, failure) -> span.end()));
    }
    return replies;
  }

  private static String leaderThatAnswers(List<CompletableFuture<RaftClientReply>> replies)
      throws Exception {
    String leader = "";
    for (CompletableFuture<RaftClientReply> reply : replies) {
      leader = reply.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).getServerId().toString();
    }
    return leader;
  }

  private void awaitApplied() throws Exception {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (Comparison.read(directory).applies().size() < written * peers.ids().size()) {
      if (System.nanoTime() > until) {
        throw new IllegalStateException("not every server applied every write in time");
      }
      TimeUnit.MILLISECONDS.sleep(200);
    }
  }

  private RaftClient client() {
    RaftProperties properties = new RaftProperties();
    TraceConfigKeys.setEnabled(properties, true);
    return RaftClient.newBuilder()
        .setProperties(properties)
        .setRaftGroup(peers.group())
        .setRetryPolicy(
            RetryPolicies.retryForeverWithSleep(TimeDuration.valueOf(50, TimeUnit.MILLISECONDS)))
        .build();
  }
}
