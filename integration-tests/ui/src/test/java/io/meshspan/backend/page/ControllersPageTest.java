package io.meshspan.backend.page;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The MAPE-K view with the spans of a controller. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class ControllersPageTest {
  private final TraceScript trace =
      new TraceScript("c".repeat(32), System.currentTimeMillis() - 30_000);

  private TraceScript.Line span(String name, String site) {
    return trace
        .span(-1, "operator", "mape_k." + name, "INTERNAL", 0, 2_000)
        .with("mape_k.controller", "sites")
        .with("mape_k.resource.name", "Site web/" + site);
  }

  @Test
  void eachResourceHasALaneAndItsLatestState(Chromium chromium) {
    span("reconcile", "shop").with("mape_k.repeat.count", 25);
    span("reconcile", "news").with("mape_k.repeat.rival", "<b>helm</b>");
    span("reconcile", "blog").with("mape_k.reconcile.outcome", "exhausted").failed("status 422");
    span("backlog", "wiki").with("mape_k.backlog.state", "running").with("mape_k.backlog.age", 12);
    try (PageUnderTest page = PageUnderTest.ofNothing();
        Mesh mesh = new Mesh(page.backend())) {
      mesh.send(trace);
      mesh.arrives();
      Person person = new Person(page::url, chromium);
      person.resetsBrowser();

      person.opens("/protocols/mape_k");

      person.sees("sites × retries exhausted 1 1");
      person.sees("overwrote <b>helm</b>");
      person.seesMark("Site web/shop", "in a loop");
      person.seesMark("Site web/wiki", "still running. For 12 s");
      person.hasNoComplaintFromTheBrowser();
      person.opens("/health/live");
    }
  }
}
