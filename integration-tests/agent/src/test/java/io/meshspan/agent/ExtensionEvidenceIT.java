package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ClassPaths;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.examples.Stockroom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Evidence from an application with OpenTelemetry's agent and the extension. */
@Timeout(180) // s
@Tag("process")
final class ExtensionEvidenceIT {
  @AutoClose private final TestBed testBed = TestBed.start();
  private final Application stockroom =
      testBed
          .application(Stockroom.class)
          .classPath(ClassPaths.libraries("opentelemetry-(api|context|common)-"));

  @Test
  void aWarningLinksToItsTraceAndAFailureIsNoOrderlyStop() throws Exception {
    ApplicationProcess process =
        stockroom.agent(Agents.tested().get(0)).start("throw", "Quillfeather");
    String traceId = process.readLine();
    ReceivedSpan message = testBed.awaitSpan("runtime.message");
    process.writeLine("");

    assertThat(process.awaitExit()).isEqualTo(1);
    assertThat(message.attributes())
        .containsEntry("runtime.message.text", "No stock is left for …");
    assertThat(message.links()).extracting(ReceivedSpan.Link::traceId).containsExactly(traceId);
    assertThat(testBed.awaitSpan("runtime.exit").attributes())
        .containsEntry("exception.type", "java.lang.IllegalStateException");
    assertThat(testBed.spans())
        .extracting(ReceivedSpan::name)
        .containsExactly("mesh.node_start", "reserve");
  }

  @Test
  void aHaltIsReportedOnceWithBothJarsAlthoughNoTraceIsSampled() throws Exception {
    ApplicationProcess process =
        stockroom
            .standalone("")
            .agent(Agents.newest())
            .environment("OTEL_TRACES_SAMPLER", "always_off")
            .environment("MESHSPAN_EVIDENCE_HALT_WAIT", "1500") // for a busy machine
            .start("halt", "Quillfeather");
    testBed.awaitSpan("runtime.message");
    process.writeLine("");

    assertThat(process.awaitExit()).isEqualTo(3);
    assertThat(testBed.awaitSpan("runtime.exit").attributes())
        .containsEntry("runtime.exit.reason", "halt");
    assertThat(testBed.spans("runtime.exit")).hasSize(1);
  }
}
