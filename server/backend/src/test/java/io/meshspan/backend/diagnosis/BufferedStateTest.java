package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.meshspan.backend.Client;
import io.meshspan.diagnosis.BaselinesFile;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BufferedStateTest {
  private static final long START = 1_790_000_000L * SECOND;

  private final List<JsonNode> written = new ArrayList<>();
  private boolean isStoreAway;

  private BufferedState state(Optional<JsonNode> stored) {
    return new BufferedState(
        "state",
        stored,
        text -> {
          if (isStoreAway) {
            throw new StoreUnavailableException("away");
          }
          written.add(Client.parse(text));
        });
  }

  private static RuleEvaluator newEvaluator() {
    Diagnosis diagnosis = new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
    return new RuleEvaluator(diagnosis, new Interruptions(), START);
  }

  @Test
  void theLastWriteOfAnOutageIsRepeatedOnce() {
    BufferedState state = state(Optional.empty());
    isStoreAway = true;
    state.write(JsonNodeFactory.instance.objectNode().put("n", 1));
    state.write(JsonNodeFactory.instance.objectNode().put("n", 2));

    isStoreAway = false;
    state.flush();
    state.flush();

    assertThat(written).map(json -> json.path("n").asInt()).containsExactly(2);
  }

  @Test
  void baselinesPassToRulesThatHaveSeenNoSpan() {
    RuleEvaluator leader = newEvaluator();
    for (int i = 1; i <= 600; i++) {
      long at = START + i * SECOND / 5;
      Span request =
          Span.builder(new TraceId(1, i), new SpanId(i), "GET /items")
              .kind(SpanKind.SERVER)
              .resource(Resource.ofService("shop"))
              .times(at - SECOND / 100, at)
              .build();
      leader.observe(List.of(request), at);
    }
    leader.advanceTo(START + 3 * MINUTE);
    var unused = leader.writeBaselines(new BaselinesFile(state(Optional.empty())));
    Diagnosis successor = new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);

    new BaselinesFile(state(Optional.of(written.get(0)))).readInto(successor, START);

    new BaselinesFile(state(Optional.empty())).write(successor);
    assertThat(written.get(1).findValues("operations"))
        .isNotEmpty()
        .isEqualTo(written.get(0).findValues("operations"));
  }
}
