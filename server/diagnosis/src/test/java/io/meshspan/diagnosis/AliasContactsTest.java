package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Aliases;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Spans that are joined by an alias are contacts between nodes, like parent and child. */
final class AliasContactsTest {
  private final Scene scene = new Scene();

  @Test
  void aFollowerThatReceivesEntriesBeforeTheyAreSentHasAWrongClock() {
    for (double time = 0; time < 90; time += 0.25) {
      for (String follower : List.of("oslo", "riga")) {
        TraceId alias = new TraceId(2, scene.random.nextLong());
        double error = follower.equals("oslo") && time >= 40 ? -0.3 : 0;
        scene
            .span("lima", "raft.log_replicate", time)
            .as(SpanKind.CLIENT)
            .linkedTo(alias, Aliases.DECLARATION)
            .add();
        scene
            .span(follower, "raft.log_replicate", time + 0.001 + error)
            .as(SpanKind.SERVER)
            .linkedTo(alias, Aliases.REFERENCE)
            .add();
      }
    }

    assertThat(names(scene.findings()))
        .singleElement()
        .asString()
        .startsWith("clock-skew")
        .contains("oslo");
  }
}
