package io.meshspan.mesh.dao;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.contract.Account;
import io.meshspan.mesh.contract.Address;
import io.meshspan.mesh.contract.EvmExecution;
import io.meshspan.mesh.ledger.Ledger;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads a ledger that geth's EVM executed: the deployment, two votes, link reports, and 150
 * contracts with random code. Each block has its gas and state root.
 */
class ReleasedLedgerTest {
  private static final int BLOCKS = 188;
  private static final Digest STATE =
      new Digest(Bytes.fromHex("282a029774b96dae75ae24fa95051a0288acb22b366a8bacaf09d4ebbcd0d451"));

  @TempDir Path data;

  @Test
  void blocksOfAReleasedVersionLeadToTheSameState() throws IOException {
    try (InputStream blocks = getClass().getResourceAsStream("/ledger/released-blocks")) {
      Files.copy(blocks, data.resolve("blocks"));
    }
    try (Ledger ledger = open(data.resolve("state"))) {
      assertThat(ledger.tip().height()).isEqualTo(BLOCKS);
      assertThat(ledger.tip().stateRoot()).isEqualTo(STATE);
    }
  }

  private Ledger open(Path state) throws IOException {
    List<Address> members =
        IntStream.range(0, 5).mapToObj(i -> Account.named("member " + i).address()).toList();
    List<Long> votes = List.of(30L, 25L, 20L, 15L, 10L);
    List<Address> endowed = new ArrayList<>(members);
    endowed.add(
        new DeploymentSteps(members, votes, new DeploymentSteps.Terms(8, 40)).founder().address());
    Meshspan untraced = Meshspan.of(OpenTelemetry.noop());
    return Ledger.open(data, EvmExecution.open(state, endowed), untraced);
  }
}
