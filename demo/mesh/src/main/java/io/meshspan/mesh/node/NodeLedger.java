package io.meshspan.mesh.node;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.consensus.ReplicatedSettings;
import io.meshspan.mesh.contract.Account;
import io.meshspan.mesh.contract.Address;
import io.meshspan.mesh.contract.EvmExecution;
import io.meshspan.mesh.contract.Wallet;
import io.meshspan.mesh.dao.CommunityDeployment;
import io.meshspan.mesh.dao.Dao;
import io.meshspan.mesh.dao.DeploymentSteps;
import io.meshspan.mesh.dao.Parameter;
import io.meshspan.mesh.ledger.BlockHeader;
import io.meshspan.mesh.ledger.Ledger;
import io.meshspan.mesh.ledger.LedgerService;
import io.meshspan.mesh.ledger.MalformedLedgerException;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import io.meshspan.mesh.transport.Frame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ledger of a node, with its contracts and the DAO. */
final class NodeLedger implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLedger.class);

  /** Eight blocks take about 20 seconds. */
  private static final DeploymentSteps.Terms TERMS = new DeploymentSteps.Terms(8, 40);

  private static final double PER_MILLE = 1_000;

  private final NodeId self;
  private final DeploymentSteps deployment;
  private final EvmExecution evm;
  private final Ledger ledger;
  private final Meshspan meshspan;
  private volatile Member member; // set by join()
  private volatile LedgerService service; // set by join()

  /** The node's access to the contracts. */
  record Member(
      Wallet wallet, Dao dao, CommunityDeployment deployment, LinkReportContract reports) {}

  private NodeLedger(
      NodeId self, DeploymentSteps deployment, EvmExecution evm, Ledger ledger, Meshspan meshspan) {
    this.self = self;
    this.deployment = deployment;
    this.evm = evm;
    this.ledger = ledger;
    this.meshspan = meshspan;
  }

  /**
   * Opens or creates the ledger.
   *
   * @throws UncheckedIOException if the data directory cannot be used
   */
  static NodeLedger open(NodeOptions options, Meshspan meshspan) {
    try {
      return openFiles(options, meshspan);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the ledger in " + options.ledgerDirectory() + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static NodeLedger openFiles(NodeOptions options, Meshspan meshspan) throws IOException {
    DeploymentSteps deployment = deploymentOf(options.topology());
    List<Address> endowed = fundedAccounts(deployment, options.topology());
    EvmExecution evm = EvmExecution.open(options.ledgerDirectory().resolve("state"), endowed);
    Ledger ledger = Ledger.open(options.ledgerDirectory(), evm, meshspan);
    return new NodeLedger(options.self(), deployment, evm, ledger, meshspan);
  }

  static DeploymentSteps deploymentOf(Topology topology) {
    return new DeploymentSteps(
        topology.nodes().stream().map(NodeLedger::addressOf).toList(),
        topology.nodes().stream().map(NodeLedger::votesOf).toList(),
        TERMS);
  }

  /** All members, and the account that pays for the deployment. */
  static List<Address> fundedAccounts(DeploymentSteps deployment, Topology topology) {
    return Stream.concat(
            topology.nodes().stream().map(NodeLedger::addressOf),
            Stream.of(deployment.founder().address()))
        .toList();
  }

  private static Account accountOf(NodeId node) {
    return Account.named(node.toString());
  }

  static Address addressOf(NodeId node) {
    return accountOf(node).address();
  }

  /** Different for each node, so that votes are rarely tied. */
  private static long votesOf(NodeId node) {
    return 100 + 10L * node.number();
  }

  /**
   * Gives the node a wallet: it can submit transactions and answer its neighbours now.
   *
   * @param faults to inject into its calls and proofs
   */
  void join(ReplicatedSettings settings, NodeFaults faults) {
    service = new LedgerService(ledger, () -> faults.hits(NodeFault.FORGED_PROOF), meshspan);
    Wallet wallet = wallet(accountOf(self), settings);
    Wallet deployer = wallet(deployment.founder(), settings);
    member =
        new Member(
            wallet,
            Dao.of(wallet, deployment, evm, ledger, meshspan),
            new CommunityDeployment(deployment, deployer, evm, ledger),
            new LinkReportContract(wallet, deployment.reports(), evm, ledger, faults));
  }

  private Wallet wallet(Account account, ReplicatedSettings settings) {
    return new Wallet(account, evm, ledger, settings::append, Clock.systemUTC());
  }

  Ledger ledger() {
    return ledger;
  }

  /** Not null after {@link #join}. */
  Member member() {
    return member;
  }

  /** The weight of loss that the DAO has set; empty before its first decision. */
  OptionalDouble lossWeight() {
    Long milli = member.dao().parameters().get(Parameter.LOSS_WEIGHT);
    return milli == null ? OptionalDouble.empty() : OptionalDouble.of(milli / PER_MILLE);
  }

  /** Answers a neighbour's request; empty if it is malformed. */
  Optional<Frame.Response> answer(NodeId neighbour, Frame.Request request) {
    try {
      Bytes answer = service.answer(neighbour, request.content(), request.trace());
      return Optional.of(new Frame.Response(request.number(), answer));
    } catch (MalformedLedgerException e) {
      LOG.warn("malformed request of {}: {}", neighbour, e.getMessage());
      return Optional.empty();
    }
  }

  String status() {
    BlockHeader tip = ledger.tip();
    OptionalDouble weight = lossWeight();
    return String.format(
        Locale.ROOT,
        "height=%d block=%s state=%s loss_weight=%s%s",
        tip.height(),
        tip.hash(),
        tip.stateRoot(),
        weight.isPresent() ? weight.getAsDouble() : "undecided",
        ledger.halted().isPresent() ? " ledger=halted" : "");
  }

  @Override
  public void close() throws IOException {
    ledger.close();
  }
}
