package com.example.paxos;

import io.meshspan.sdk.MeshspanSdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Three nodes in one JVM, each with its own SDK. In turn, each proposes its own value for a slot.
 * The arguments name the nodes whose log fails halfway through. {@code -Dbug} makes node-3 unsafe.
 */
public final class Cluster {
  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
  private static final long SLOT_MILLIS = 100;

  private Cluster() {}

  public static void main(String[] failing) throws IOException, InterruptedException {
    if (!NODES.containsAll(List.of(failing))) {
      throw new IllegalArgumentException("name the nodes that fail, out of " + NODES);
    }
    List<MeshspanSdk> sdks = new ArrayList<>();
    List<Acceptor> acceptors = new ArrayList<>();
    List<Proposer> proposers = new ArrayList<>();
    Path logs = Files.createDirectories(Path.of("target", "logs"));
    // The values are sensitive, and their hashes can be compared only with a common key.
    Map<String, String> key = Map.of("MESHSPAN_REDACTION_KEY", UUID.randomUUID().toString());
    for (String node : NODES) {
      MeshspanSdk sdk =
          MeshspanSdk.builder()
              .serviceName("paxos")
              .nodeId(node)
              .settings(key)
              .asGlobal(false)
              .start();
      sdks.add(sdk);
      acceptors.add(new Acceptor(sdk.meshspan(), logs.resolve(node)));
      proposers.add(new Proposer(sdk.meshspan(), NODES.indexOf(node), acceptors));
    }
    if (System.getProperty("bug") != null) {
      proposers.get(2).ignoreAcceptedValues();
    }
    int slots = Integer.getInteger("slots", 600);
    int decided = 0;
    for (int slot = 0; slot < slots; slot++) {
      if (slot == slots / 2) {
        for (String node : failing) {
          System.out.println("The log of " + node + " fails.");
          acceptors.get(NODES.indexOf(node)).close();
        }
      }
      decided += decide(slot, proposers) ? 1 : 0;
      Thread.sleep(SLOT_MILLIS);
    }
    System.out.println("Decided " + decided + " of " + slots + " slots.");
    sdks.forEach(MeshspanSdk::close);
  }

  private static boolean decide(int slot, List<Proposer> proposers) {
    boolean isDecided = false;
    for (int turn = 0; turn < NODES.size(); turn++) {
      int i = (slot + turn) % NODES.size();
      isDecided |= proposers.get(i).propose(slot, "order-" + slot + "-" + i).isPresent();
    }
    return isDecided;
  }
}
