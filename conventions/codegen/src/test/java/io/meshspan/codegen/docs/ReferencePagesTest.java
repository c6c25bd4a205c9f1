package io.meshspan.codegen.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.codegen.ExpectedFiles;
import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.registry.Registry;
import io.meshspan.codegen.registry.SpanDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReferencePagesTest {
  private static final String[] OTHER_PAGES = {
    "alerts.md",
    "api.md",
    "clickhouse.md",
    "filters.md",
    "rule-format.md",
    "agent.md",
    "clients.md",
    "commands.md",
    "compatibility.md",
    "configuration-file.md",
    "family-format.md",
    "faults.md",
    "files.md",
    "jaeger-api.md",
    "limits.md",
    "metrics.md",
    "profile-format.md",
    "sdk.md",
    "sampling.md",
    "settings.md",
    "tempo-api.md"
  };

  private final Registry registry = Registry.load();
  private final List<GeneratedFile> pages = ReferencePages.of(registry);

  @Tag("reference")
  @Test
  void thePagesInDocsMatchTheRegistry() throws IOException {
    new ExpectedFiles(Path.of("..", "..", "docs", "reference"), "reference.update", OTHER_PAGES)
        .match(pages);
  }

  @Test
  void everySpanAndEveryAttributeIsOnAPage() {
    String all = pages.stream().map(GeneratedFile::text).collect(Collectors.joining());
    for (SpanDefinition span : registry.spans()) {
      assertThat(all).contains("## `" + span.name() + "`");
      span.attributes().forEach(use -> assertThat(all).contains("| `" + use.attribute().name()));
    }
  }

  @Test
  void anExampleCallsTheMethodWithTheRegistrysExamples() {
    SpanDefinition election =
        registry.spans().stream()
            .filter(span -> span.name().equals("raft.leader_election"))
            .findFirst()
            .orElseThrow();
    assertThat(new JavaExample(registry.family("raft").orElseThrow(), election).lines())
        .startsWith("meshspan.raft().leaderElection(1, \"node-2\").run(span -> {")
        .contains("  span.votesReceived(3).outcome(ElectionOutcome.WON).groupId(\"ledger\");");
  }
}
