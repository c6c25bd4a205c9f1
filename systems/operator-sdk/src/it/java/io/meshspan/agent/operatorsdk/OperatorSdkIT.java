package io.meshspan.agent.operatorsdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.AgentKind;
import io.meshspan.agent.fixture.ApiServer;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.LibraryContract;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.fixture.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator with the agent, against a real API server. */
final class OperatorSdkIT extends LibraryContract {
  static final String NEWEST = "5.5.0";

  private ApiServer server;
  private int runs;

  OperatorSdkIT() {
    super(
        "Java Operator SDK",
        "io.meshspan.instrumentation.operatorsdk.OperatorSdkHooks",
        "4.9.7",
        NEWEST);
  }

  @BeforeAll
  void startServer(@TempDir Path folder) throws Exception {
    server = new ApiServer(folder, Ports.free()::of);
    server.start();
  }

  @AfterAll
  void stopServer() {
    server.close();
  }

  @Override
  protected Application program(String version) {
    runs++;
    return Operators.program(
        server, testBed(), "SitesOn" + version.charAt(0), version, namespace());
  }

  private String namespace() {
    return "run-" + runs;
  }

  private String site(String name) {
    return "Site " + namespace() + "/" + name;
  }

  /** The program has this prefix in specs, statuses, selectors, rejected values and messages. */
  @Override
  protected List<String> secrets() {
    return List.of("private-", "index.html", server.token());
  }

  @Override
  protected void assertTraced(List<ReceivedSpan> spans) {
    List<ReceivedSpan> shop = reconciliationsOf("shop", spans);
    ReceivedSpan first = shop.get(0);
    assertThat(first.attributes())
        .containsEntry("mape_k.controller", "sites")
        .containsEntry("mape_k.resource.generation", 1L)
        .containsEntry("mape_k.reconcile.outcome", "succeeded")
        .containsEntry("k8s.namespace.name", namespace());
    assertThat(spans)
        .filteredOn(span -> span.spanId().equals(first.parentSpanId()))
        .extracting(span -> text(span, "mape_k.trigger.cause", "mape_k.trigger.resource"))
        .containsExactly("change " + site("shop"));
    assertThat(spans)
        .filteredOn(span -> span.parentSpanId().equals(first.spanId()))
        .noneMatch(ReceivedSpan::isError)
        .extracting(
            span -> text(span, "http.request.method", "url.path").replaceFirst("/.*run-\\d+/", ""))
        .containsAnyOf("POST configmaps", "PATCH configmaps/shop") // on a thread of the workflow
        .endsWith("GET secrets/absent", "GET secrets", "PATCH sites/shop/status");
    assertThat(shop)
        .extracting(span -> text(span, "mape_k.trigger.cause"))
        .contains("own_write", "dependent_change");
    assertThat(reconciliationsOf("invalid", spans))
        .extracting(
            span ->
                text(
                    span,
                    "mape_k.reconcile.attempt",
                    "mape_k.trigger.cause",
                    "mape_k.reconcile.outcome",
                    "error.type"))
        .containsExactly("1 change failed 422", "2 timer failed 422", "3 timer exhausted 422");
    assertThat(reconciliationsOf("handled", spans))
        .extracting(span -> text(span, "mape_k.reconcile.outcome", "error.type"))
        .containsOnly("failed java.lang.IllegalArgumentException");
    assertThat(spans).extracting(ReceivedSpan::name).contains("mesh.node_stop");
  }

  private List<ReceivedSpan> reconciliationsOf(String name, List<ReceivedSpan> spans) {
    return spans.stream()
        .filter(span -> span.name().equals("mape_k.reconcile"))
        .filter(span -> text(span, "mape_k.resource.name").equals(site(name)))
        .toList();
  }

  private static String text(ReceivedSpan span, String... keys) {
    return Stream.of(keys)
        .map(key -> String.valueOf(span.attributes().get(key)))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({"4.9.7, STANDALONE", NEWEST + ", EXTENSION"})
  @Tag("soak")
  void eachFaultIsNamedWhileItLasts(String version, AgentKind agent) throws Exception {
    ApplicationProcess operator = agent.addTo(program(version), agent.jar()).start();
    operator.readLine();
    awaitFinding("given up " + site("invalid") + " after attempt 3: status 422 for P");

    for (int edit = 0; edit < 300; edit++) {
      operator.ask("apply busy");
    }
    await()
        .atMost(TestBed.TIMEOUT)
        .untilAsserted(
            () -> {
              operator.ask("tamper shop");
              assertThat(findings()).contains("sites and intruder fight over ConfigMap");
            });

    operator.ask("apply looping");
    awaitFinding("sites reconciles " + site("looping") + " in a loop");
    operator.ask("delete looping");

    operator.ask("apply hanging-1");
    operator.ask("apply hanging-2");
    operator.ask("apply shop");
    awaitFinding("and is in SiteReconciler.reconcile. 1 other resource waits for a thread.");
    operator.ask("release");
    operator.finish();

    assertThat(findings()).doesNotContain(site("busy"), site("handled"), "private-");
  }

  private void awaitFinding(String text) {
    await().atMost(TestBed.TIMEOUT).untilAsserted(() -> assertThat(findings()).contains(text));
  }

  private String findings() throws IOException, InterruptedException {
    return testBed().query("/api/meshspan/findings").path("findings").toString();
  }
}
