package io.meshspan.query.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.SpanSums;
import io.meshspan.query.protocols.StoredSpans;
import io.meshspan.query.protocols.SumsQuery;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates each family second by second, and compares its state over random ranges with the truth.
 */
final class StateSimulationTest {
  private static final long START = 1_800_000_000_000_000_000L;
  private static final int SECONDS = 600;
  private static final List<String> NODES = List.of("a", "b", "c", "d", "e");

  private final SpanStore store = new MemoryStore(new StoreLimits(200_000, 200_000, 1 << 29));
  private final QueryService queries = QueryService.of(store);
  private long spans;

  @AfterEach
  void close() {
    store.close();
  }

  private static long nanos(double second) {
    return START + Math.round(second * 1e3) * 1_000_000;
  }

  private static TimeRange range(double from, double to) {
    return new TimeRange(nanos(from), nanos(to));
  }

  private static String any(Random random) {
    return NODES.get(random.nextInt(NODES.size()));
  }

  private void add(double second, String node, String name, String attributes) {
    add(++spans, second, 0.001, node, name, attributes);
  }

  /** The attribute {@code error} makes it a failed span. */
  private void add(
      long trace, double second, double length, String node, String name, String attributes) {
    List<Span> span =
        List.of(
            Span.builder(new TraceId(0, trace), new SpanId(++spans), name)
                .times(nanos(second), nanos(second + length))
                .status(
                    new Status(
                        attributes.contains("error=") ? Status.Code.ERROR : Status.Code.UNSET, ""))
                .resource(StoredSpans.resource("service.name=app mesh.node.id=" + node))
                .attributes(StoredSpans.attributes(attributes))
                .build());
    store.append(span);
    queries.nodes().observe(span);
  }

  /** Each range ends after a second's spans. Half of the ranges are shorter than ten seconds. */
  private static <T> void assertAtRandomRanges(
      Random random, List<T> truth, Function<TimeRange, T> view) {
    for (int i = 0; i < 20; i++) {
      int to = random.nextInt(SECONDS);
      int from = Math.max(0, to - random.nextInt(i % 2 == 0 ? 10 : SECONDS));
      assertThat(view.apply(range(from, to + 0.9)))
          .as("%d to %d", from, to)
          .isEqualTo(truth.get(to));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void linksKeepTheirStateUntilTheirNodeReportsAnotherOrRestarts(long seed) {
    Random random = new Random(seed);
    Map<String, String> links = new TreeMap<>();
    List<Map<String, String>> truth = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      String node = any(random);
      String peer = any(random);
      if (random.nextInt(60) == 0) {
        add(second, node, "mesh.node_start", "");
        links.keySet().removeIf(link -> link.startsWith(node));
      } else if (random.nextInt(6) == 0) {
        String state = List.of("up", "down", "slow", "lossy").get(random.nextInt(4));
        add(second, node, "mesh.link_change", "mesh.peer.id=" + peer + " mesh.link.state=" + state);
        links.put(node + peer, state);
      }
      truth.add(Map.copyOf(links));
    }

    assertAtRandomRanges(
        random,
        truth,
        range ->
            LinkState.of(queries, range).items().stream()
                .filter(it -> it.until().isEmpty())
                .collect(Collectors.toMap(it -> it.report().node() + it.peer(), LinkState::state)));
  }

  @Test
  void aLinkStaysDownForHoursButNotInAClusterThatHasEnded() {
    add(0, "a", "mesh.link_change", "mesh.peer.id=b mesh.link.state=down");
    add(5, "a", "mesh.link_change", "mesh.peer.id=b mesh.link.state=down");
    add(20_000, "a", "work", "");

    assertThat(LinkState.of(queries, range(20_010, 20_020)).items())
        .extracting(LinkState::since)
        .containsExactly(nanos(0));
    assertThat(LinkState.of(queries, range(30_000, 30_020)).items()).isEmpty();
  }

  @Test
  void theNewestReportsAreReadIfThereAreTooMany() {
    for (int i = 0; i < 60_000; i++) {
      add(i / 100.0, "a", "mape_k.cycle", "");
    }

    Reports reports = Reports.read(queries, range(590, 600), Reports.RECENT, "mape_k.cycle");

    assertThat(reports.all().size()).isBetween(45_000, 50_100);
    assertThat(reports.readFrom().orElseThrow()).isBetween(nanos(99), nanos(150));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void certificatesAreInTheOrderOfTheirExpiry(long seed) {
    Random random = new Random(seed);
    Map<String, Double> expiry = new HashMap<>();
    List<List<String>> truth = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      for (String node : NODES) {
        double at = second + NODES.indexOf(node) / 10.0;
        if (second == 0 || expiry.get(node) - second < 30) {
          int ttl = 60 + random.nextInt(600);
          add(at, node, "spiffe.svid_renewal", "spiffe.id=" + node + " spiffe.svid.ttl=" + ttl);
          expiry.put(node, at + ttl);
        } else if (random.nextInt(200) == 0) {
          add(at, node, "spiffe.svid_renewal", "error=1 spiffe.id=" + node);
        }
      }
      truth.add(NODES.stream().sorted(Comparator.comparing(expiry::get)).toList());
    }

    assertAtRandomRanges(
        random,
        truth,
        range -> Certificate.of(queries, range).items().stream().map(Certificate::id).toList());
  }

  @Test
  void anExpiredCertificateCountsOnlyIfItsNodeGoesOn() {
    add(0, "a", "spiffe.svid_fetch", "spiffe.id=stopped spiffe.svid.ttl=60");
    add(0, "b", "spiffe.svid_fetch", "spiffe.id=running spiffe.svid.ttl=60");
    add(3_000, "b", "spiffe.mtls_handshake", "error=1");

    assertThat(Certificate.of(queries, range(3_010, 3_020)).items())
        .extracting(Certificate::id)
        .containsExactly("running");
    assertThat(Certificate.of(queries, range(9_000, 9_020)).items()).isEmpty();
    assertThat(Certificate.of(queries, range(0, 9_020)).items()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theOpenProposalsOfTwoDaosHaveEachVoteOnce(long seed) {
    Random random = new Random(seed);
    Map<String, Map<String, Double>> open = new TreeMap<>();
    Map<String, Integer> numbers = new HashMap<>();
    List<Map<String, Map<String, Double>>> truth = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      String dao = random.nextBoolean() ? "treasury" : "grants";
      String key = "dao.id=" + dao + " dao.proposal.id=" + numbers.getOrDefault(dao, 0);
      if (open.putIfAbsent(key, Map.of()) == null) {
        add(second, "a", "dao.proposal_create", key);
      } else if (random.nextInt(40) == 0) {
        add(second, "a", "dao.proposal_execute", key + " dao.proposal.outcome=executed");
        open.remove(key);
        numbers.merge(dao, 1, Integer::sum);
      } else {
        String choice = List.of("for", "against", "abstain").get(random.nextInt(3));
        double weight = random.nextInt(100);
        String vote =
            "%s dao.voter=v%s dao.vote.choice=%s dao.vote.weight=%s"
                .formatted(key, second, choice, weight);
        boolean hasFailed = random.nextInt(10) == 0;
        add(second, "a", "dao.vote_cast", hasFailed ? vote + " error=1" : vote);
        if (!hasFailed) {
          add(second + 0.1, "b", "dao.vote_cast", vote);
          Map<String, Double> weights = new HashMap<>(open.get(key));
          weights.merge(choice, weight, Double::sum);
          open.put(key, weights);
        }
      }
      truth.add(Map.copyOf(open));
    }

    assertAtRandomRanges(
        random,
        truth,
        range ->
            Proposal.of(queries, range).items().stream()
                .filter(it -> it.outcome().equals("open"))
                .collect(
                    Collectors.toMap(
                        it -> "dao.id=" + it.dao().orElseThrow() + " dao.proposal.id=" + it.id(),
                        Proposal::weights)));
  }

  @Test
  void aChangedVoteCountsOnlyWithItsLastChoiceAndNode() {
    add(0, "a", "dao.vote_cast", "dao.proposal.id=7 dao.voter=v dao.vote.choice=for");
    add(1, "b", "dao.vote_cast", "dao.proposal.id=7 dao.voter=v dao.vote.choice=against");

    assertThat(Proposal.of(queries, range(0, 10)).items())
        .map(it -> it.weights() + " " + it.voters())
        .containsExactly("{against=1.0} {against=[b]}");
  }

  @Test
  void aProposalThatWasExecutedKeepsItsOutcomeAndItsEarlierVotes() {
    add(0, "a", "dao.vote_cast", "dao.proposal.id=7 dao.vote.choice=for dao.vote.weight=200");
    add(
        90_000,
        "b",
        "dao.vote_cast",
        "dao.proposal.id=7 dao.vote.choice=against dao.vote.weight=100");
    add(
        90_001,
        "a",
        "dao.proposal_execute",
        "dao.proposal.id=7 dao.id=x dao.proposal.outcome=executed");
    add(90_002, "b", "dao.proposal_execute", "dao.proposal.id=7 dao.proposal.outcome=failed");

    assertThat(Proposal.of(queries, range(89_990, 90_010)).items())
        .map(it -> it.weights() + " " + it.received() + " " + it.outcome())
        .containsExactly("{against=100.0, for=200.0} 200.0 executed");
    assertThat(Proposal.of(queries, range(90_010, 90_020)).items()).isEmpty();
  }

  /** A block every second. Node d stops at a height, and node e builds its own chain from one. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theLedgerKnowsWhoIsBehindAndWhoIsOnAnotherChain(long seed) {
    Random random = new Random(seed);
    int stalledAt = random.nextInt(SECONDS / 2);
    int forkedAt = 1 + random.nextInt(SECONDS / 2);
    List<String> truth = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      for (String node : NODES) {
        int height = node.equals("d") ? Math.min(second, stalledAt) : second;
        String hash = (node.equals("e") && height >= forkedAt ? "f" : "0") + height;
        String block = "ledger.block.height=" + height + " ledger.block.hash=" + hash;
        if (height == second) {
          add(second, node, "ledger.block_create", block);
        }
        if (second % 5 == NODES.indexOf(node)) {
          add(second, node, "ledger.status", block + " ledger.chain.id=1");
        }
      }
      int behind = second - stalledAt;
      truth.add(
          (behind > 11 ? "d behind by " + behind : "") + (second >= forkedAt ? "e forked" : ""));
    }

    assertAtRandomRanges(
        random,
        truth,
        range ->
            ChainTip.of(queries, range).items().stream()
                .map(
                    it ->
                        (it.behind() > 0 ? it.report().node() + " behind by " + it.behind() : "")
                            + (it.isOutvoted() ? it.report().node() + " forked" : ""))
                .sorted()
                .collect(Collectors.joining()));
  }

  /** Node b falls silent after 10 minutes, and a after an hour. */
  @ParameterizedTest
  @CsvSource({
    "0, 1400, ab",
    "1399, 1400, ab",
    "0, 1600, a",
    "1300, 1600, a",
    "0, 3000, a",
    "2700, 3000, a",
    "0, 9000, a",
    "3500, 9000, a",
    "4000, 9000, ''"
  })
  void aSilentNodeHasLeftWhereverTheRangeBegins(int from, int to, String nodes) {
    for (int second = 0; second < 3_600; second += 20) {
      for (String node : second < 600 ? List.of("a", "b") : List.of("a")) {
        add(second, node, "ledger.status", "ledger.block.height=" + second);
        add(second, node, "mape_k.cycle", "mape_k.cycle.outcome=degraded");
      }
    }

    assertThat(ChainTip.of(queries, range(from, to)).items())
        .map(it -> it.report().node())
        .containsExactlyElementsOf(nodes.chars().mapToObj(Character::toString).toList());
    assertThat(LoopPeriod.of(queries, range(from, to)).items())
        .map(it -> it.report().node())
        .containsExactlyElementsOf(nodes.chars().mapToObj(Character::toString).toList());
  }

  @Test
  void theHeightsOfTwoChainsAreNotCompared() {
    for (int second = 0; second < 60; second += 5) {
      add(second, "a", "ledger.status", "ledger.chain.id=1 ledger.block.height=900");
      add(second, "b", "ledger.status", "ledger.chain.id=2 ledger.block.height=7");
      add(second, "c", "ledger.status", "ledger.chain.id=2 ledger.block.height=4");
    }

    assertThat(ChainTip.of(queries, range(0, 60)).items())
        .extracting(ChainTip::behind)
        .containsExactly(0L, 0L, 3L);
  }

  /** The maker's clock may be ahead, and it may claim that its proof is valid. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void anInvalidProofCountsOnceAndNamesItsMaker(long seed) {
    Random random = new Random(seed);
    List<Integer> forged = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      String maker = any(random);
      boolean isValid = !maker.equals("c");
      String proof = "ledger.merkle.leaf=" + second + " ledger.merkle.valid=";
      long trace = ++spans;
      add(
          trace,
          second,
          0.05,
          maker.equals("a") ? "b" : "a",
          "ledger.merkle_proof",
          proof + (isValid ? "true" : "false error=1"));
      add(
          trace,
          second + random.nextDouble() / 2,
          0.001,
          maker,
          "ledger.merkle_proof",
          proof + (isValid || random.nextBoolean()));
      if (!isValid) {
        forged.add(second);
      }
    }
    int from = random.nextInt(SECONDS / 2);

    assertThat(InvalidProof.of(queries, range(from, SECONDS)).items())
        .hasSize((int) forged.stream().filter(second -> second >= from).count())
        .allMatch(it -> it.maker().orElseThrow().equals("c"));
  }

  /**
   * A round takes ten seconds. A second aggregator repeats old rounds, and the training begins
   * again.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theLastRoundHasItsOwnLossAndItsStaleClient(long seed) {
    Random random = new Random(seed);
    int restart = 20 + random.nextInt(20);
    List<String> truth = new ArrayList<>();
    for (int step = 0; step < SECONDS / 10; step++) {
      int round = 1 + (step < restart ? step : step - restart);
      String stale = random.nextInt(4) == 0 ? any(random) : "";
      for (String node : NODES) {
        add(
            10 * step,
            node,
            "fl.local_training",
            "fl.round=" + round + " fl.global_model.hash=" + (node.equals(stale) ? "old" : round));
      }
      add(10 * step + 0.5, "a", "fl.aggregation", "fl.round=" + round + " fl.loss=" + step);
      int late = 1 + random.nextInt(6);
      if (late <= 3 && late < round) {
        add(10 * step + 0.7, "b", "fl.aggregation", "fl.round=" + (round - late) + " fl.loss=99");
      }
      truth.addAll(Collections.nCopies(10, round + " " + (double) step + " [" + stale + "]"));
    }

    assertAtRandomRanges(
        random,
        truth,
        range -> {
          TrainingRound last = TrainingRound.of(queries, range).items().get(0);
          return last.round() + " " + last.loss().orElseThrow() + " " + last.outvoted();
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aLoopIsUnhealthySinceItsFirstCycleWithTrouble(long seed) {
    Random random = new Random(seed);
    Map<String, Long> since = new HashMap<>();
    List<Map<String, Long>> truth = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      String node = NODES.get(second % 5);
      if (random.nextInt(8) == 0 && since.remove(node) == null) {
        since.put(node, nanos(second));
      }
      String outcome =
          since.containsKey(node)
              ? List.of("degraded", "healed", "failed").get(random.nextInt(3))
              : "healthy";
      add(second, node, "mape_k.cycle", "mape_k.cycle.outcome=" + outcome);
      truth.add(Map.copyOf(since));
    }

    assertAtRandomRanges(
        random,
        truth,
        range ->
            LoopPeriod.of(queries, range).items().stream()
                .filter(it -> !it.isHealthy() && it.until().isEmpty())
                .collect(Collectors.toMap(it -> it.report().node(), it -> it.report().start())));
  }

  /** Contracts, ML, eBPF and users' families have figures from sums. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void sumsHaveTheTotalOfTheRangeAndTheLastValueBeforeIt(long seed) {
    Random random = new Random(seed);
    List<String> senders = IntStream.range(0, SECONDS).mapToObj(any -> any(random)).toList();
    IntStream.range(0, SECONDS)
        .forEach(at -> add(at, senders.get(at), "own.report", "own.level=" + at));
    for (int i = 0; i < 20; i++) {
      int from = 100 + random.nextInt(SECONDS - 100);
      int to = Math.min(SECONDS - 1, from + random.nextInt(200));
      String node = any(random);
      SpanPredicate filter = SpanPredicate.OnAttribute.ofText("mesh.node.id", node);
      SumsQuery query =
          new SumsQuery(
              range(from, to),
              Set.of("own.report"),
              filter,
              List.of(),
              List.of("own.level"),
              7,
              50_000,
              nanos(3_600) - START);

      Map<Integer, SpanSums.Step> cells =
          new HashMap<>(SpanSums.of(queries, query).series().get(0).cells());

      assertThat(cells.remove(-1).values().get("own.level").last())
          .isEqualTo(senders.subList(0, from).lastIndexOf(node));
      assertThat(
              cells.values().stream().mapToDouble(it -> it.values().get("own.level").sum()).sum())
          .isEqualTo(
              IntStream.rangeClosed(from, to).filter(at -> senders.get(at).equals(node)).sum());
    }
  }
}
