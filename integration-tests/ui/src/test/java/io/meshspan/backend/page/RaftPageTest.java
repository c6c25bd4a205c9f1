package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Three servers of the cluster "kv", in a group that has a UUID. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class RaftPageTest {
  private static final String GROUP = "02511d47-d67c-49a3-9011-abb3109a44c1";

  private final long startMillis = System.currentTimeMillis() - 20_000;
  private final List<TraceScript> traces = new ArrayList<>();

  private TraceScript.Line span(long millis, int node, String name) {
    TraceScript trace = new TraceScript("%032x".formatted(traces.size() + 1), startMillis + millis);
    traces.add(trace);
    return trace
        .span(-1, "node-" + node + "@kv", name, "INTERNAL", 0, 0)
        .with("raft.group.id", GROUP);
  }

  /** The leader is 0 for none. */
  private void statuses(long millis, int term, int leader) {
    for (int node = 1; node <= 3; node++) {
      TraceScript.Line status =
          span(millis, node, "raft.status")
              .with("raft.term", term)
              .with("raft.commit.index", millis / 1_000)
              .with("raft.role", leader == node ? "leader" : leader > 0 ? "follower" : "candidate");
      if (leader > 0) {
        status.with("raft.leader.id", "node-" + leader);
      }
    }
  }

  private Person opens(PageUnderTest page, Chromium chromium, String query) {
    try (Mesh mesh = new Mesh(page.backend())) {
      traces.forEach(mesh::send);
      mesh.arrives();
    }
    Person person = new Person(page::url, chromium);
    person.resetsBrowser();
    person.opens("/protocols/raft" + query);
    return person;
  }

  @Test
  void theWinnerOfAShortElectionLeadsInARangeOfTwoSeconds(Chromium chromium) {
    statuses(8_500, 1, 1);
    statuses(10_000, 2, 0);
    statuses(10_027, 2, 3);
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      Person person =
          opens(
              page,
              chromium,
              "?from=%d000000&to=%d000000".formatted(startMillis + 9_000, startMillis + 11_000));

      person.sees("Leader node-3 term 2");
      person.seesMark("node-1", "leader. term 1");
      person.seesMark("node-3", "leader. term 2");
      person.hasNoComplaintFromTheBrowser();
    }
  }

  @Test
  void allReplicasOfTheSmallerSideHaveDiverged(Chromium chromium) {
    for (int second = 0; second < 20; second++) {
      statuses(1_000L * second, 1, 1);
      for (int node = 1; node <= 5; node++) {
        span(1_000L * second, node, "raft.commit")
            .with("raft.commit.index", second)
            .with("raft.state.hash", (node > 3 && second >= 12 ? "bad." : "c0de") + second);
      }
    }
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      opens(page, chromium, "?range=1m").sees("Diverged node-4, node-5 report bad.");
    }
  }

  @Test
  void theReplicaThatHasDivergedIsMarkedWithItsHash(Chromium chromium) {
    for (int second = 0; second < 20; second++) {
      statuses(1_000L * second, 1, 1);
      for (int node = 1; node <= 3; node++) {
        span(1_000L * second, node, "raft.commit")
            .with("raft.commit.index", second)
            .with("raft.state.hash", (node == 2 && second >= 12 ? "bad" : "c0de") + second);
      }
    }
    try (PageUnderTest page = PageUnderTest.ofNothing()) {
      Person person = opens(page, chromium, "?range=1m");

      person.sees("Diverged node-2 reports bad");
      person.sees("Replicas have diverged: kv");
      assertThat(person.text()).doesNotContain("kv kv", "diverged: " + GROUP);
      assertThat(
              person.ask(
                  """
          (({texts}) => texts[texts.findIndex(({text}) => text === 'Replicas have diverged') - 1].text)(
            all(document, 'mark-chart')[0].scene)"""))
          .as("the lane of the caption")
          .isEqualTo("node-2");
      person.hasNoComplaintFromTheBrowser();
    }
  }
}
