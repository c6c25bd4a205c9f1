package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RepeatedErrorsTest {
  private static final String FAILURE = "Request failed|java.lang.IllegalStateException|No leader";
  private static final String REFUSED =
      "Cannot replicate|java.net.ConnectException|Connection refused";

  private Jvms jvms = Jvms.running(Jvms.ALL);

  private List<Finding> alerts() {
    return jvms.scene.findings().stream().filter(each -> !each.report().isHint()).toList();
  }

  private void restart(String node, double at, double downFor) {
    jvms.stop(node, at);
    jvms.run(node, at + downFor, 600);
  }

  @Test
  void aNewErrorThatKeepsComingAlertsUntilItEnds() {
    jvms.log("store-2", "error", FAILURE, 100, 200);

    assertThat(Scene.names(alerts())).containsExactly("repeated-errors store-2");
    Finding alert = alerts().get(0);
    assertThat(Scene.seconds(alert.foundAt())).isBetween(125.0, 135.0);
    assertThat(Scene.seconds(alert.until().orElseThrow())).isBetween(199.0, 201.0);
    assertThat(alert.report().sentence()).contains("store-2 logged", "No leader");
  }

  @Test
  void differentErrorsOfSeveralNodesAreOneIncident() {
    jvms.log("store-1", "error", FAILURE, 100, 300);
    jvms.log("store-2", "warn", "Sync failed|java.io.IOException|Bad checksum", 105, 300);
    jvms.log("store-3", "error", "Cannot apply an entry", 110, 300);
    jvms.log("store-3", "warn", "A request has timed out", 160, 300);

    assertThat(Scene.names(alerts())).containsExactly("repeated-errors store");
    assertThat(alerts().get(0).report().sentence()).contains("No leader");
  }

  @Test
  void errorsRightAfterARestartAlertIfTheyOutlastIt() {
    jvms = new Jvms();
    for (String node : Jvms.ALL) {
      jvms.run(node, -3600, 100);
      restart(node, 100, 2);
      jvms.log(node, "error", FAILURE, 108, 300);
    }

    assertThat(Scene.names(alerts())).containsExactly("repeated-errors store");
    assertThat(Scene.seconds(alerts().get(0).foundAt())).isBetween(160.0, 175.0);
  }

  @Test
  void aGroupsViewDoesNotShowThatARestartedNodeWorks() {
    jvms = new Jvms();
    jvms.run("store-1", -3600, 100);
    restart("store-1", 100, 2);
    jvms.log("store-1", "error", FAILURE, 108, 300);
    for (int second = 103; second < 600; second++) {
      jvms.scene
          .span("store-1", "mesh.view", second)
          .with("mesh.members", List.of("store-1"))
          .add();
    }

    assertThat(Scene.names(alerts())).containsExactly("repeated-errors store-1");
  }

  @Test
  void aRollingRestartIsNoHarm() {
    jvms = new Jvms();
    for (int i = 0; i < 3; i++) {
      String node = Jvms.ALL.get(i);
      double at = 100 + 50 * i;
      jvms.run(node, -3600, at);
      if (i > 0) {
        jvms.log(node, "error", REFUSED, 101, at - 1);
      }
      restart(node, at, 20);
      jvms.log(node, "error", FAILURE, at + 22, at + 55);
    }

    assertThat(alerts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"250, 0", "400, 1"})
  void aRestartedNodeMayMissAPeerUntilThatIsBack(int missedUntil, int alerts) {
    jvms = new Jvms();
    jvms.run("store-1", -3600, 100);
    restart("store-1", 100, 2);
    jvms.run("store-2", -3600, 110);
    restart("store-2", 110, 140);
    jvms.run("store-3", -3600, 600);
    jvms.log("store-1", "error", REFUSED, 111, missedUntil);

    assertThat(alerts()).hasSize(alerts);
  }

  @Test
  void aPeerThatHasLeftInOrderIsNoHarmUnlessWorkFails() {
    jvms = Jvms.ofReplicas();
    jvms.run("store-1", -3600, 600);
    jvms.run("store-2", -3600, 100);
    jvms.stop("store-2", 100);
    jvms.log("store-1", "error", REFUSED, 101, 400);
    assertThat(alerts()).isEmpty();

    jvms.log("store-1", "error", FAILURE, 101, 400);
    assertThat(alerts()).map(each -> each.report().kind()).containsExactly("repeated-errors");
  }

  @ParameterizedTest
  @CsvSource({"Lost a row: SQLException: Disk I/O, 1", "Pool state: lastError: none, 0"})
  void aWarningThatQuotesAnExceptionIsAnError(String text, int alerts) {
    jvms.log("store-1", "warn", text, 100, 300);

    assertThat(alerts()).hasSize(alerts);
  }

  @ParameterizedTest
  @CsvSource({"Cannot load the feature flags, 1", "Cannot push|java.io.IOException|No token, 0.34"})
  void aHarmlessErrorOfANewVersionIsAHint(String text, double perSecond) {
    jvms = new Jvms();
    jvms.run("store-1", -3600, 100);
    restart("store-1", 100, 5);
    for (int at = 110; at < 500; at += 5) {
      jvms.message("store-1", "error", text, 110, at, 1 + (int) ((at - 110) * perSecond)).add();
    }

    assertThat(alerts()).isEmpty();
    assertThat(jvms.causes()).containsExactly("new-message store-1");
  }

  @Test
  void aRollingDeploymentOfAHarmlessErrorIsAHint() {
    jvms = new Jvms();
    for (int i = 0; i < 3; i++) {
      String node = Jvms.ALL.get(i);
      jvms.run(node, -3600, 100 + 70 * i);
      restart(node, 100 + 70 * i, 5);
      jvms.log(node, "error", "Cannot load the feature flags", 110 + 70 * i, 590);
    }

    assertThat(alerts()).isEmpty();
  }

  @Test
  void theRestartOfAnotherServerIsNoHarm() {
    jvms.run("broker", -3600, 100, "service.name", "broker");
    jvms.stop("broker", 100);
    jvms.log("store-1", "warn", "Connection to node 1 could not be established", 115, 170);

    assertThat(alerts()).isEmpty();
  }

  @Test
  void whatAServiceHasAlwaysLoggedIsNoHarmAfterARestartEither() {
    jvms = new Jvms();
    jvms.run("store-1", 0, 200);
    jvms.log("store-1", "error", FAILURE, 5, 200);
    restart("store-1", 200, 10);
    jvms.log("store-1", "error", FAILURE, 215, 500);

    assertThat(alerts()).isEmpty();
  }

  @Test
  void anErrorOfTheFirstStartIsHarmWhenItReturns() {
    jvms = new Jvms();
    jvms.run("store-1", 0, 600);
    jvms.log("store-1", "error", FAILURE, 5, 20);
    jvms.log("store-1", "error", FAILURE, 100, 200);

    assertThat(Scene.names(alerts())).containsExactly("repeated-errors store-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Closing the session|java.io.IOException|Connection reset by peer",
        "Handshake failed|io.netty.handler.ssl.NotSslRecordException|not an SSL/TLS record",
        "Request failed|com.fasterxml.jackson.core.JsonParseException|Unexpected character",
        "Request failed|java.lang.IllegalArgumentException|Invalid character found in method name",
        "Closing|shop.FrameException|Invalid receive (size = -720899)",
        "Closing|java.io.IOException|Len error 1195725856",
        "Request failed|shop.OrderNotFoundException|No such order"
      })
  void whatClientsProvokeIsNoHarm(String text) {
    jvms.log("store-1", "error", text, 100, 300);

    assertThat(alerts()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"java.io.FileNotFoundException", "java.lang.ClassNotFoundException"})
  void aMissingFileOrClassIsNoFaultOfAClient(String type) {
    jvms.log("store-1", "error", "Request failed|" + type + "|", 100, 300);

    assertThat(alerts()).hasSize(1);
  }

  @Test
  void whatIsLoggedWithinASpanIsLeftToThatSpan() {
    Span request = jvms.scene.span("store-1", "GET /", 99).as(SpanKind.SERVER).add();
    for (int at = 100; at < 300; at += 5) {
      jvms.message("store-1", "error", FAILURE, 100, at)
          .linkedTo(request.traceId(), request.spanId())
          .add();
    }

    assertThat(alerts()).isEmpty();
  }

  @Test
  void errorsThatAnotherAlertAccountsForNeedNoneOfTheirOwn() {
    jvms.stall("store-1", "deadlock", 100, 300);
    jvms.log("store-2", "error", FAILURE, 105, 300);

    assertThat(Scene.names(alerts())).containsExactly("deadlock store-1");
  }

  @Test
  void theAlertGoesOnAfterARestartOfTheBackend() {
    jvms.log("store-2", "error", FAILURE, 100, 600);

    assertThat(jvms.scene.findingsWithRestartAt(200))
        .filteredOn(each -> !each.report().isHint())
        .singleElement()
        .matches(Finding::isOpen);
  }

  @Test
  void theSettingsCanDelayItOrTurnItOff() {
    jvms.log("store-2", "error", FAILURE, 100, 200);

    assertThat(
            Stream.of("ignore-kinds: repeated-errors", "rules: [{kind: repeated-errors, for: 2m}]"))
        .map(text -> Scene.names(jvms.scene.findings(Scene.settings(text))))
        .containsOnly(List.of("new-message store-2"));
  }
}
