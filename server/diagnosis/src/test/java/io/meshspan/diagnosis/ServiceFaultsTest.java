package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault of a shop is one incident, led by its cause. */
@Tag("slow")
final class ServiceFaultsTest {
  static final double START = 120;
  static final double END = 180;
  static final Predicate<Shop.Visit> DURING = Shop.between(START, END);

  private final Shop shop = new Shop();
  private List<Finding> findings;

  /** Runs the shop, and checks that its one incident is found soon and has the fault's times. */
  private Finding cause(String kindAndSubject) {
    shop.run(0, 230, 6);
    findings = shop.scene.findings();
    assertThat(Scene.names(Shop.causes(findings))).containsExactly(kindAndSubject);
    Finding cause = Shop.causes(findings).get(0);
    assertThat(findings).allMatch(each -> each.incident() == cause.incident() && !each.isOpen());
    assertThat(Scene.seconds(cause.report().since())).isBetween(START - 3, START + 10);
    assertThat(Scene.seconds(cause.foundAt())).isLessThan(START + 30);
    assertThat(Scene.seconds(cause.until().orElseThrow())).isBetween(END - 10, END + 10);
    assertThat(cause.report().evidence()).isNotEmpty();
    return cause;
  }

  private static Consumer<Scene.Draft> sqlError(String message) {
    return draft -> draft.throwing("org.postgresql.util.PSQLException", message);
  }

  @Test
  void aSlowServiceIsNamedAndItsCallerIsAConsequence() {
    shop.slow("payments", 1.9, DURING);

    Finding cause = cause("slow-service payments");

    assertThat(cause.report().sentence())
        .matches("payments is slow: 1.9 s of self time in `POST /charges`; baseline (9|10|11) ms.");
    assertThat(cause.report().confidence()).isEqualTo(Confidence.VERY_LIKELY);
    assertThat(Shop.notes(cause, Note.Type.IMPACT))
        .singleElement()
        .asString()
        .matches("(9\\d|100) % of `POST /orders` on web take 2.0 s; baseline \\d\\d ms.");
    assertThat(Scene.names(findings))
        .containsExactlyInAnyOrder("slow-service payments", "affected-service web");
    assertThat(findings).flatMap(each -> each.report().notes()).noneMatch(Note::isFailure);
  }

  @Test
  void timeLostOnTheWayNamesTheLink() {
    shop.slow("web>stock", 0.8, DURING);

    assertThat(cause("slow-calls stock,web").report().sentence())
        .matches(
            "Calls from web to stock spend an extra (799|800) ms between client and server. No other calls show .*");
  }

  @Test
  void aCallerWhoseCallsAreAllSlowIsAtFaultItself() {
    Stream.of("stock", "payments", Shop.MAPS)
        .forEach(each -> shop.slow("web>" + each, 0.3, DURING));

    assertThat(cause("slow-calls web").report().sentence())
        .startsWith("Calls from web to maps.example, payments and stock spend an extra ");
  }

  @Test
  void aSlowDatabaseIsOneIncidentForAllItsCallers() {
    shop.slow(Shop.DATABASE, 2.1, DURING);

    Finding cause = cause("slow-dependency PostgreSQL orders");

    assertThat(cause.report().sentence())
        .matches(
            "PostgreSQL orders is slow for payments and stock: `.*` takes 2.1 s; baseline [23] ms.");
    assertThat(Scene.names(findings))
        .contains("affected-service stock", "affected-service payments", "affected-service web");
    assertThat(Shop.notes(cause, Note.Type.IMPACT))
        .hasSize(2)
        .allMatch(each -> each.contains(" on web take "));
  }

  @Test
  void aDatabaseThatIsSlowToRejectIsSlowAlsoIfItsErrorsAreHandled() {
    for (double at = 0; at < END; at += 0.25) {
      double length = at < START ? 0.01 : 0.9;
      Scene.Draft insert =
          shop.scene
              .span("users", "INSERT users", at)
              .as(SpanKind.CLIENT)
              .with("db.system", "mysql")
              .lasting(length)
              .below(
                  shop.scene
                      .span("users", "POST /users", at)
                      .as(SpanKind.SERVER)
                      .lasting(length + 0.001)
                      .add());
      (at < START ? insert : insert.throwing("SQLException", "Duplicate entry")).add();
    }

    assertThat(Scene.names(Shop.causes(shop.scene.findings())))
        .containsExactly("slow-dependency MySQL");
  }

  @Test
  void aFreezeThatIsKnownAfterwardsTakesTheLeadOfTheSameIncident() {
    for (double at = 0; at < END; at += 0.25) {
      boolean isFrozen = at >= START && at < START + 20;
      Scene.Draft call =
          shop.scene.span("web", "GET", at).as(SpanKind.CLIENT).with("server.address", "prices");
      Span client = (isFrozen ? call.lasting(2).failing("timed out") : call.lasting(0.01)).add();
      if (!isFrozen || at < START + 1) {
        shop.scene
            .span("prices", "GET /prices", at)
            .as(SpanKind.SERVER)
            .below(client)
            .lasting(isFrozen ? START + 20 - at : 0.005)
            .add();
      }
    }
    Set<Long> incidents = new HashSet<>();

    Diagnosis diagnosis =
        shop.scene.deliver(
            span -> Scene.seconds(span.endEpochNanos()),
            changed -> incidents.add(changed.incident()));

    assertThat(Scene.names(diagnosis.findings())).contains("unanswered-calls prices");
    assertThat(Scene.names(Shop.causes(diagnosis.findings()))).containsExactly("pause prices");
    assertThat(incidents).hasSize(1);
  }

  @Test
  void waitingForAConnectionOfASlowDatabaseIsAConsequence() {
    shop.slow(Shop.DATABASE, 1, DURING);
    shop.slow("stock", 2, Shop.between(START + 3, END));

    cause("slow-dependency PostgreSQL orders");

    assertThat(Scene.names(findings)).contains("slow-service stock");
  }

  @Test
  void aStatementThatTheDatabaseRejectsIsTheFaultOfItsService() {
    shop.fail(
        "stock>" + Shop.DATABASE,
        sqlError("ERROR: column \"amount\" does not exist\n  Position: 8"),
        DURING);

    Finding cause = cause("failing-requests stock");

    assertThat(cause.report().sentence())
        .isEqualTo(
            "stock fails 100 % of its requests: `PSQLException: ERROR: column \"amount\" does not exist`; baseline 0 %.");
    assertThat(Shop.notes(cause, Note.Type.IMPACT))
        .containsExactlyInAnyOrder(
            "100 % of `POST /orders` on web fail.", "100 % of `GET /items` on web fail.");
  }

  @Test
  void aDatabaseThatRejectsSeveralServicesIsAtFault() {
    shop.fail(
        Shop.DATABASE,
        sqlError("ERROR: could not extend file: No space left on device"),
        DURING.and(visit -> visit.replica() == 0));
    shop.fail(
        "payments>" + Shop.DATABASE,
        sqlError("ERROR: could not extend file: No space left on device"),
        DURING);

    assertThat(cause("failing-dependency PostgreSQL orders").report().sentence())
        .contains("from payments and stock: `PSQLException: ERROR: could not extend file");
  }

  @Test
  void anOutsideServerThatFailsIsNamed() {
    shop.fail(Shop.MAPS, draft -> draft.failing("").with("http.response.status_code", 503), DURING);

    assertThat(cause("failing-dependency maps.example").report().sentence())
        .isEqualTo("maps.example fails 100 % of the calls from web: `HTTP 503`; baseline 0 %.");
  }

  @ParameterizedTest
  @CsvSource({
    "Unavailable, unanswered-calls",
    "SERVER_TIMEOUT, unanswered-calls",
    "internal, failing-dependency"
  })
  void anRpcCodeSaysHowAnOutsideServerFails(String code, String kind) {
    shop.fail(Shop.MAPS, draft -> draft.with("rpc.status_code", code), DURING);

    assertThat(cause(kind + " maps.example").report().sentence()).containsIgnoringCase(code);
  }

  @Test
  void aClientThatFailsBeforeItSendsIsBlamedAndNotItsServer() {
    shop.fail(Shop.MAPS, it -> it.throwing("java.lang.IllegalStateException", "Closed"), DURING);

    assertThat(cause("unanswered-calls web").report().sentence())
        .matches("web gets no response from maps.example: .* `IllegalStateException: Closed`.");
  }

  @ParameterizedTest
  @CsvSource({"payments, web", "PostgreSQL orders, stock", "maps.example, web"})
  void whatDoesNotAnswerIsNamed(String place, String caller) {
    shop.stop(place, DURING);

    assertThat(cause("unanswered-calls " + place).report().sentence())
        .matches(
            place
                + " is not responding: \\d{3} calls from "
                + caller
                + " timed out: `SocketTimeoutException: Read timed out`.");
  }

  @Test
  void aRequestThatGetsNoConnectionBlamesItsDatabase() {
    shop.fail(
        "stock",
        draft ->
            draft
                .failing("")
                .event(
                    "exception",
                    "exception.stacktrace",
"""
org.springframework.dao.DataAccessResourceFailureException: Unable to acquire JDBC Connection
Caused by: java.sql.SQLTransientConnectionException: request timed out after 2000ms
Caused by: java.net.ConnectException: Connection refused
"""),
        DURING);

    assertThat(cause("unanswered-calls PostgreSQL orders").report().sentence())
        .matches(
            "Cannot get a connection to PostgreSQL orders: \\d+ requests of stock failed: `ConnectException: Connection refused`.");
  }

  @Test
  void messagesThatWaitForMinutesAreFound() {
    shop.slow(Shop.QUEUE, 240, visit -> visit.at() > START);
    shop.run(0, 420, 2);

    assertThat(shop.scene.findings())
        .filteredOn(each -> each.report().kind().equals("queue-delay"))
        .extracting(each -> each.report().sentence())
        .singleElement()
        .asString()
        .matches("Messages in Kafka orders wait 4 min for mailer; baseline \\d\\d ms.");
  }

  @Test
  void aSlowConsumerIsTheCauseOfItsBacklog() {
    shop.slow("mailer", 0.5, DURING);
    shop.slow(Shop.QUEUE, 3, DURING);

    cause("slow-service mailer");

    assertThat(Scene.names(findings)).contains("queue-delay Kafka orders");
  }

  @Test
  void shortDelaysOfOneTenantsQueriesAreNoHiccups() {
    for (int i = 0; i < 3 * END; i++) {
      double at = i / 3.0;
      double query = at >= START && i % 7 == 0 ? 0.23 : 0.002;
      Span request =
          shop.scene
              .span("web", "GET /orders", at)
              .as(SpanKind.SERVER)
              .with("tenant.id", "tenant-" + (i % 7))
              .lasting(query + 0.001)
              .add();
      shop.scene
          .span("web", "SELECT orders", at)
          .as(SpanKind.CLIENT)
          .with("db.system", "mysql")
          .below(request)
          .lasting(query)
          .add();
    }

    assertThat(Scene.names(Shop.causes(shop.scene.findings())))
        .containsExactly("slow-dependency MySQL");
  }

  @Test
  void aSlowTenantIsNamedWithItsShares() {
    shop.slow("web", 0.6, DURING.and(visit -> visit.tenant().equals("globex")));

    assertThat(Shop.notes(cause("slow-service web"), Note.Type.COMMON))
        .singleElement()
        .asString()
        .matches(
            "(9\\d|100) % of the affected requests have `tenant.id=globex`, and \\d % of the healthy ones.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "lock timeout"})
  void aFailedCallWithoutAStatusIsTheCalleesFailureIfItHasAServerSpan(String error) {
    for (double at = 0; at < END; at += 0.25) {
      Scene.Draft call =
          shop.scene
              .span("web", "GET", at)
              .as(SpanKind.CLIENT)
              .with("server.address", "stock")
              .lasting(0.01);
      Scene.Draft served = shop.scene.span("stock", "GET /stock", at).as(SpanKind.SERVER);
      if (at >= START) {
        Stream.of(call, served).forEach(each -> each.failing(error));
      }
      served.below(call.add()).add();
    }

    assertThat(Scene.names(shop.scene.findings())).containsExactly("failing-requests stock");
  }

  @Test
  void twoFaultsAtOnceAreTwoIncidents() {
    shop.slow("stock", 1, DURING);
    shop.slow("mailer", 1, DURING);
    shop.run(0, END, 6);

    assertThat(Scene.names(Shop.causes(shop.scene.findings())))
        .containsExactlyInAnyOrder("slow-service stock", "slow-service mailer");
  }

  @Test
  void aReplicaThatWasSlowEarlierDoesNotHideASlowService() {
    shop.slow("web", 1, Shop.between(80, 100).and(visit -> visit.replica() == 0));
    shop.slow("web", 1, visit -> visit.at() > 220);
    shop.run(0, 260, 6);

    assertThat(Scene.names(Shop.causes(shop.scene.findings())))
        .containsExactly("slow-replica web w0", "slow-service web");
  }

  @Test
  void aServiceWithFewRequestsIsFoundToo() {
    shop.slow("web>payments", 2, visit -> visit.at() > 600);
    shop.run(0, 750, 0.25);

    assertThat(Scene.names(Shop.causes(shop.scene.findings())))
        .containsExactly("slow-calls payments,web");
  }

  @Test
  void aFaultThatBeginsWhileTheBackendIsDownIsFoundFromStoredBaselines() {
    shop.slow(Shop.DATABASE, 1, visit -> visit.at() > START - 1);
    shop.run(0, START + 25, 6);

    assertThat(Scene.names(Shop.causes(shop.scene.findingsWithRestartAt(START))))
        .containsExactly("slow-dependency PostgreSQL orders");
  }

  @Test
  void anOpenFindingGoesOnAfterARestart() {
    shop.stop("payments", visit -> visit.at() > START);
    shop.run(0, 300, 4);

    assertThat(Shop.causes(shop.scene.findingsWithRestartAt(END)))
        .singleElement()
        .matches(Finding::isOpen)
        .extracting(each -> each.report().subjectTexts())
        .isEqualTo(List.of("payments"));
  }

  @Test
  void spansThatArriveInBatchesOfFiveSecondsGiveTheSameCause() {
    shop.fail("stock", draft -> draft.failing("out of stock"), DURING);
    shop.run(0, END, 6);

    Diagnosis diagnosis =
        shop.scene.deliver(
            span -> {
              double phase = Math.floorMod(span.resource().hashCode(), 50) / 10.0;
              return 5 * Math.ceil((Scene.seconds(span.endEpochNanos()) - phase) / 5) + phase;
            });

    assertThat(Scene.names(Shop.causes(diagnosis.findings())))
        .containsExactly("failing-requests stock");
    assertThat(Scene.seconds(Shop.causes(diagnosis.findings()).get(0).foundAt()))
        .isLessThan(START + 20);
  }

  @Test
  void requestsThatSkipTheirUsualCallsAreOnlyAHint() {
    shop.run(0, START, 6);
    for (double at = START; at < END; at += 0.5) {
      shop.scene.span("web w0", Shop.ORDER, at).as(SpanKind.SERVER).add();
      shop.visit(new Shop.Visit(at, Shop.ITEMS, "acme", (int) (2 * at) % 2));
    }

    assertThat(shop.scene.findings())
        .filteredOn(each -> !each.report().findingKey().isAbsence())
        .extracting(each -> each.report().confidence().text() + ": " + each.report().sentence())
        .containsExactly(
            "possible: 100 % of `POST /orders` on web end early, without their usual calls to Kafka orders, maps.example, payments and stock; baseline 0 %.");
  }
}
