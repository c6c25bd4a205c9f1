package io.meshspan.demo.load.mesh;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** All scenarios and their relative frequencies. */
final class ScenarioMix {
  private final Set<Family> families;
  private final RandomSource random;
  private final TreeMap<Double, Runnable> byCumulativeWeight = new TreeMap<>();
  private double totalWeight;

  private ScenarioMix(Set<Family> families, RandomSource random) {
    this.families = families;
    this.random = random;
  }

  /**
   * The scenarios whose first span belongs to one of the families.
   *
   * @param spans how many spans the mesh has created
   */
  static ScenarioMix of(
      Set<Family> families, ScenarioContext context, long seed, LongSupplier spans) {
    RandomSource values = new RandomSource(seed);
    MlScenarios ml = new MlScenarios(context);
    SpiffeScenarios spiffe = new SpiffeScenarios(context);
    EbpfScenarios ebpf = new EbpfScenarios(context);
    CrdtScenarios crdt = new CrdtScenarios(context);
    OpenRequests writes = new OpenRequests();
    MeshScenarios mesh =
        new MeshScenarios(
            context,
            ml,
            spiffe,
            new RareValueSchedule(values.number(), spans),
            new RareValueSchedule(values.number(), spans));
    ContractScenarios contract =
        new ContractScenarios(context, values, new RareValueSchedule(values.number(), spans));
    MapeKScenarios mapeK = new MapeKScenarios(context, mesh, ml, ebpf, crdt);
    RaftScenarios raft = new RaftScenarios(context, mesh, writes);
    LedgerScenarios ledger = new LedgerScenarios(context, mesh, contract, writes);
    DaoScenarios dao = new DaoScenarios(context, mesh, contract, values);
    FlScenarios fl = new FlScenarios(context, mesh, ml);
    ReplicationScenarios replication = new ReplicationScenarios(context);
    ConsumerGroupScenarios consumers = new ConsumerGroupScenarios(context);
    RuntimeScenarios runtime = new RuntimeScenarios(context);
    HistoryScenarios history = new HistoryScenarios(context, seed);

    ScenarioMix mix = new ScenarioMix(families, context.random());
    mix.add(Family.MAPE_K, 30, mapeK::cycle);
    mix.add(Family.MAPE_K, 0.1, mapeK::reconcile);
    mix.add(Family.MAPE_K, 0.05, mapeK::backlog);
    mix.add(Family.MESH, 22, mesh::message);
    mix.add(Family.MESH, 2, mesh::discovery);
    mix.add(Family.RAFT, 7, raft::commit);
    mix.add(Family.RAFT, 0.1, raft::election);
    mix.add(Family.RAFT, 0.05, raft::status);
    mix.add(Family.RAFT, 0.05, raft::recovery);
    mix.add(Family.LEDGER, 10, ledger::transaction);
    mix.add(Family.LEDGER, 1, ledger::block);
    mix.add(Family.LEDGER, 0.05, ledger::status);
    mix.add(Family.LEDGER, 0.1, ledger::submission);
    mix.add(Family.LEDGER, 0.3, ledger::sync);
    mix.add(Family.LEDGER, 0.01, ledger::longSync);
    mix.add(Family.CONTRACT, 3, contract::rpc);
    mix.add(Family.CONTRACT, 0.2, contract::deployment);
    mix.add(Family.CONTRACT, 0.01, contract::payout);
    mix.add(Family.MESH, 0.05, mesh::restart);
    mix.add(Family.MESH, 0.05, mesh::pause);
    mix.add(Family.MESH, 0.05, mesh::status);
    mix.add(Family.MESH, 0.05, mesh::view);
    mix.add(Family.MESH, 0.02, mesh::rejectedLogin);
    mix.add(Family.MESH, 0.04, mesh::clientBurst);
    mix.add(Family.CRDT, 10, crdt::gossip);
    mix.add(Family.CRDT, 0.05, crdt::status);
    mix.add(Family.SPIFFE, 3, spiffe::renewal);
    mix.add(Family.SPIFFE, 0.5, spiffe::fetch);
    mix.add(Family.EBPF, 5, ebpf::execution);
    mix.add(Family.EBPF, 0.3, ebpf::compilation);
    mix.add(Family.DAO, 2, dao::step);
    mix.add(Family.FL, 0.5, fl::round);
    mix.add(Family.ML, 2, ml::evaluation);
    mix.add(Family.ML, 0.5, ml::training);
    mix.add(Family.REPLICATION, 3, replication::commit);
    mix.add(Family.REPLICATION, 0.04, replication::oversizedBatch);
    mix.add(Family.REPLICATION, 0.1, replication::status);
    mix.add(Family.REPLICATION, 0.05, replication::ringStatus);
    mix.add(Family.REPLICATION, 0.04, replication::lag);
    mix.add(Family.REPLICATION, 0.04, replication::restart);
    mix.add(Family.CONSUMER_GROUP, 0.05, consumers::status);
    mix.add(Family.CONSUMER_GROUP, 0.03, consumers::join);
    mix.add(Family.CONSUMER_GROUP, 0.03, consumers::transaction);
    mix.add(Family.RUNTIME, 0.04, runtime::status);
    mix.add(Family.RUNTIME, 0.03, runtime::restart);
    mix.add(Family.HISTORY, 0.1, history::writeAndRead);
    return mix;
  }

  private void add(Family family, double weight, Runnable scenario) {
    if (families.contains(family)) {
      totalWeight += weight;
      byCumulativeWeight.put(totalWeight, scenario);
    }
  }

  /** Runs a random scenario. */
  void play() {
    Map.Entry<Double, Runnable> chosen =
        byCumulativeWeight.higherEntry(random.share() * totalWeight);
    // Rounding may reach the total weight itself.
    (chosen == null ? byCumulativeWeight.lastEntry() : chosen).getValue().run();
  }
}
