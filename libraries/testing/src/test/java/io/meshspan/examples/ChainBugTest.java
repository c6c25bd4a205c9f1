package io.meshspan.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.testing.MeshspanExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class ChainBugTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

  @Test
  void anEarlyAcknowledgmentFailsAsTheManualShows() throws IOException {
    String failure =
        assertThatThrownBy(
                () ->
                    spans.forEachSeed(
                        1,
                        200,
                        seed -> {
                          new ChainTest.Chain(spans, seed, /* acknowledgesEarly= */ true).run();
                          assertThat(spans).history().isLinearizable();
                        }))
            .actual()
            .getMessage();
    Path diagram = Path.of(failure.replaceAll("(?s).*As text: (.*?)\\R.*", "$1"));

    assertThat(Files.readAllLines(Path.of("../../docs/applications/test-a-protocol.md")))
        .contains(failure.lines().findFirst().orElseThrow())
        .containsAll(
            Files.readAllLines(diagram).stream().filter(it -> it.contains("00:00:00.")).toList());
  }
}
