package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Who calls whom, in a real Chromium. */
@ExtendWith(OpenPage.class)
@Tag("slow")
class ServicesPageTest {
  private final Person person;
  private final Chromium chromium;

  ServicesPageTest(Person person, Chromium chromium) {
    this.person = person;
    this.chromium = chromium;
  }

  @Test
  void nodesOfAMeshAreDrawnAndListedWithTheirCalls() {
    person.sitsDown();
    person.opens("/services");
    person.sees("From To Calls");
    assertThat(person.count("svg a")).isEqualTo(5);
    assertThat(person.count("svg path[d^=M]")).isGreaterThan(person.count("tbody tr"));
    person.hasNoComplaintFromTheBrowser();
  }

  @Test
  void replicasAreCalledEachForItselfAndANameLeadsToItsTraces() {
    try (PageUnderTest live = PageUnderTest.ofNothing()) {
      for (int i = 1; i <= 3; i++) {
        TraceScript trace =
            new TraceScript(
                "0000000000000000000000000000000" + i, System.currentTimeMillis() - 9_000);
        trace.span(-1, "api/1", "GET /pods", "SERVER", 0, 900).with("http.route", "/pods");
        trace.span(0, "etcd/" + (i == 3 ? "n1" : "n2"), "range", "INTERNAL", 10, 100);
        live.sends(trace);
      }
      Person reader = new Person(live::url, chromium);
      reader.opens("/services");
      reader.sees("api etcd n2 2 api etcd n1 1");
      reader.does(
          "all(document, 'svg a[href*=n1]')[0].dispatchEvent("
              + "new MouseEvent('click', {bubbles: true, cancelable: true, composed: true}))");
      reader.seesAtAddress("/traces?service=etcd+n1");
      reader.sees("1 trace ");
    }
  }

  @Test
  void aTimeWithoutCallsSaysSo() {
    try (PageUnderTest live = PageUnderTest.ofNothing()) {
      Person reader = new Person(live::url, chromium);
      reader.opens("/services");
      reader.sees("No calls between services");
    }
  }
}
