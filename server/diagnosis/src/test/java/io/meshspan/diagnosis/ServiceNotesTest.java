package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.ServiceFaultsTest.DURING;
import static io.meshspan.diagnosis.ServiceFaultsTest.END;
import static io.meshspan.diagnosis.ServiceFaultsTest.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a finding about a service adds to its cause: versions, impact and common attributes. */
@Tag("slow")
final class ServiceNotesTest {
  private final Shop shop = new Shop();

  @Test
  void aNewVersionThatFailsOneRouteIsNamedAndComparedWithTheOld() {
    Stream.of("web w0", "web w1")
        .forEach(node -> shop.scene.describe(node, "service.version", "1.0"));
    shop.fail(
        "web",
        draft -> draft.throwing("java.lang.NullPointerException", "coupon"),
        visit -> visit.at() > START && visit.replica() == 1 && visit.route().equals(Shop.ORDER));
    shop.run(0, START, 6);
    shop.scene.describe("web w1", "service.version", "1.1");
    shop.run(START, END, 6);

    List<Finding> all = shop.scene.findings();

    assertThat(Scene.names(all)).containsExactly("failing-requests web");
    assertThat(all.get(0).changes())
        .extracting(Change::sentence)
        .contains("Version `1.1` of web was deployed, replacing `1.0`.");
    assertThat(Shop.notes(all.get(0), Note.Type.VERSIONS))
        .singleElement()
        .asString()
        .matches(
            "Affected requests of web by version: \\d+ % of \\d+ on `1.1`; 0 % of \\d+ on `1.0`.");
  }

  @Test
  void aNewVersionThatStaysSlowIsFoundAfterItsWarmUpAndDatedFromItsStart() {
    Stream.of("stock s0", "stock s1")
        .forEach(node -> shop.scene.describe(node, "service.version", "1"));
    shop.run(0, START, 6);
    Stream.of("stock s0", "stock s1")
        .forEach(node -> shop.scene.describe(node, "service.version", "2"));
    shop.slow("stock", 0.5, visit -> true);
    shop.run(START, START + 90, 6);

    List<Finding> causes = Shop.causes(shop.scene.findings());

    assertThat(Scene.names(causes)).containsExactly("slow-service stock");
    assertThat(Scene.seconds(causes.get(0).report().since())).isBetween(START, START + 3);
    assertThat(causes.get(0).changes())
        .extracting(Change::sentence)
        .contains("Version `2` of stock was deployed, replacing `1`.");
  }

  @Test
  void aSlownessAndAFailureOnOneRouteEachHaveTheirOwnImpact() {
    shop.slow("stock", 1, DURING.and(visit -> visit.replica() == 0));
    shop.fail(
        "payments", draft -> draft.failing("declined"), DURING.and(visit -> visit.replica() == 1));
    shop.run(0, END, 6);

    Map<String, List<String>> impacts =
        Shop.causes(shop.scene.findings()).stream()
            .collect(
                Collectors.toMap(
                    each -> each.report().kind(), each -> Shop.notes(each, Note.Type.IMPACT)));

    assertThat(impacts.get("slow-service")).hasSize(2).allMatch(each -> each.contains(" take 1."));
    assertThat(impacts.get("failing-requests"))
        .singleElement()
        .asString()
        .matches("[3-7]\\d % of `POST /orders` on web fail.");
  }

  @Test
  void theCauseAndTheAffectedServiceBothSayThatClientsFail() {
    shop.fail("payments", draft -> draft.failing("declined"), DURING);
    shop.run(0, END, 6);

    assertThat(shop.scene.findings())
        .hasSize(2)
        .allMatch(each -> each.notes(Note.Type.IMPACT).anyMatch(Note::isFailure));
  }

  @Test
  void whatOnlyTellsOperationsApartIsNothingInCommon() {
    for (double at = 0; at < END; at += 0.25) {
      for (String route : List.of("GET /a", "GET /b", "GET /health")) {
        boolean isProbe = route.equals("GET /health");
        shop.scene
            .span("web", route, at)
            .as(SpanKind.SERVER)
            .with("user_agent.original", isProbe ? "kube-probe" : "curl")
            .lasting(at > START && !isProbe ? 1 : 0.01)
            .add();
      }
    }

    assertThat(Shop.notes(shop.scene.findings().get(0), Note.Type.COMMON)).isEmpty();
  }
}
