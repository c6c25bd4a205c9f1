package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page's models, which know no document, asked in the browser that will run them. */
@ExtendWith(OpenPage.class)
@Tag("browser")
class ModelTest {
  private final Person person;

  ModelTest(Person person) {
    this.person = person;
  }

  @BeforeEach
  void inFrontOfThePage() {
    person.isAt("/");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0 ns",
    "1, 1 ns",
    "999, 999 ns",
    "999600, 1 ms",
    "480000, 480 µs",
    "1520000, 1.52 ms",
    "14900000, 14.9 ms",
    "186000000, 186 ms",
    "2e9, 2 s",
    "60e9, 1 min",
    "125e9, 2 min 5 s",
    "3600e9, 1 h",
    "5400e9, 1 h 30 min"
  })
  void aDurationHasThreeDigitsAndTheUnitThatFits(String nanos, String text) {
    assertThat(person.model("time", "m.duration(" + nanos + ").replace(/\\u202f/g, ' ')"))
        .isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "1.5ms, 1500000",
    "200us, 200000",
    "1m30s, 90000000000",
    "2 s, 2000000000",
    "0, 0",
    "+.5s, 500000000",
    "1.μs, 1000",
    "2d, 172800000000000",
    "-1s, ",
    "9999999h, ",
    "fast, ",
    "12, ",
    "5 ms or so, "
  })
  void aTypedDurationIsReadOrRefused(String text, Long nanos) {
    assertThat(person.model("time", "m.parseDuration('" + text + "')")).isEqualTo(nanos);
  }

  @ParameterizedTest
  @CsvSource({"{groups: 900}, 895 more groups", "{groups: 7}, 3 more groups", "{}, 3 more groups"})
  void theRestOfAClusterIncludesWhatTheBackendDoesNotList(String totals, String rest) {
    String boxes = "[...'abcdefgh'].map(name => ({key: name, name, part: 'groups'}))";
    String script = "m.summarized(%s, {}, %s).boxes.at(-1).name".formatted(boxes, totals);

    assertThat(person.model("cluster-summary", script)).isEqualTo(rest);
  }

  @Test
  void aTimeKeepsItsMicrosecondsThoughNoDoubleHoldsIt() {
    assertThat((String) person.model("time", "m.absolute(1795000000123456789n)"))
        .endsWith(".123\u202f456");
  }

  @ParameterizedTest
  @CsvSource({
    "60, 6, 12:00:00 12:00:10 12:00:20 12:00:30 12:00:40 12:00:50 12:01:00",
    "86400, 4, 12:00:00 18:00:00 2026-12-02 06:00:00 12:00:00",
    "604800, 7, 2026-12-02 2026-12-03 2026-12-04 2026-12-05 2026-12-06 2026-12-07 2026-12-08",
    "2592000, 3, 2026-12-03 2026-12-13 2026-12-23"
  })
  void aTimeAxisHasTicksAtRoundLocalTimesAndDatesAtMidnight(long seconds, int most, String labels) {
    assertThat(
            person.model(
                "time",
                "(start => m.clockTicks({start, end: start + %dn * 1000000000n}, %d)"
                        .formatted(seconds, most)
                    + ".map(tick => tick.label).join(' '))"
                    + "(BigInt(new Date(2026, 11, 1, 12).getTime()) * 1000000n)"))
        .isEqualTo(labels);
  }

  @Test
  void nanosecondsApartAreToldApartThoughTheyBeginIn2026() {
    Object from =
        person.model(
            "trace",
            "[...m.readTrace({traceId: 't', spans: [{spanId: 'b', parentSpanId: 'a', name: 'x',"
                + " startUnixNano: '1795000000000000001', durationNano: '5'},{spanId: 'a', name:"
                + " 'x', startUnixNano: '1795000000000000000', durationNano: '9'}]}).from]");
    assertThat(from).isEqualTo(List.of(0L, 1L));
  }

  @Test
  void aParentComesBeforeItsChildrenAndSiblingsGoByStart() {
    assertThat(rows(span("c", "a", 7), span("b", "a", 3), span("d", "b", 4), span("a", "", 0)))
        .isEqualTo("a0 b1 d2 c1");
  }

  @Test
  void spansThatAreEachOthersParentAreShownOnceEach() {
    assertThat(rows(span("a", "b", 0), span("b", "a", 1))).isEqualTo("a0 b1");
    assertThat(rows(span("a", "a", 0))).isEqualTo("a0");
  }

  @Test
  void aChainOfFiftyThousandSpansIsReadWithoutRecursion() {
    Object depth =
        person.model(
            "trace",
            "(() => { const spans = []; for (let i = 0; i < 50000; i++) spans.push({spanId: 's' +"
                + " i, parentSpanId: i ? 's' + (i - 1) : '', name: 'x', startUnixNano: String(i),"
                + " durationNano: '1'}); const t = m.readTrace({traceId: 't', spans}); return"
                + " [t.depth[49999], t.subtreeEnd[0]]; })()");
    assertThat(depth).isEqualTo(List.of(49_999L, 50_000L));
  }

  @Test
  void aClosedRowHidesItsDescendantsAndSaysHowManyOfThemFailed() {
    Object shown =
        person.model(
            "trace",
            "import('/page/model/waterfall.js').then(w => {"
                + " const t = m.readTrace({traceId: 't', spans: ["
                + span("a", "", 0)
                + ","
                + span("b", "a", 1)
                + ", {spanId: 'c', parentSpanId: 'b', name: 'x', startUnixNano: '2', durationNano:"
                + " '1', status: {code: 'ERROR'}},"
                + span("d", "a", 5)
                + "]});"
                + " return [...w.outlineOf(t, {closed: new Set([1]), foldOf() {}}).visible, t.failedBelow[1]]; })");
    assertThat(shown).isEqualTo(List.of(0L, 1L, 3L, 1L));
  }

  @Test
  void whatIsHitIsTheBoxThatWasLaidOut() {
    Object hit =
        person.model(
            "trace",
            "import('/page/model/waterfall.js').then(w => {"
                + " const t = m.readTrace({traceId: 't', spans: ["
                + span("a", "", 0)
                + ","
                + span("b", "a", 1)
                + "]}); const boxes = w.boxes(t, w.outlineOf(t, {closed: new Set(), foldOf() {}}), {from: 0, to: 10,"
                + " top: 0, width: 1000, height: 400}); const [a, b] = boxes; return [w.hit(boxes,"
                + " a.barX + 1, a.barY + 1).box.row, w.hit(boxes, b.barX + 1, b.barY + 1).box.row,"
                + " w.hit(boxes, a.labelX + 2, a.y + 5).part, w.hit(boxes, 5, 399)]; })");
    assertThat(hit).isEqualTo(java.util.Arrays.asList(0L, 1L, "toggle", null));
  }

  @Test
  void anArrowLeadsFromTheSendersBarToTheReceiversAndToNobodyOnTheSameNode() {
    assertThat(hops(0, 100, 300))
        .as("sent at its end, leaning forward to the receiver's start")
        .isEqualTo("1 lane+100>lane+300 down");
    assertThat(hops(0, 400, 300))
        .as("within a call that waits: straight down")
        .isEqualTo("1 lane+300>lane+300 down");
    assertThat(hops(100, 400, 0))
        .as("a clock that is behind: leaning back")
        .isEqualTo("1 lane+100>lane+0 down");
  }

  /** The arrows between a span on n1, one on n2 caused by it, and one on n2 caused by that. */
  private Object hops(long sentAt, long sentFor, long receivedAt) {
    return person.model(
        "trace",
        "import('/page/model/waterfall.js').then(w => { const span = (spanId, parentSpanId, node,"
            + " at, takes) => ({spanId, parentSpanId, node, name: 'x', startUnixNano: String(at),"
            + " durationNano: String(takes)}); const t = m.readTrace({traceId: 't', spans:"
            + " [span('a', '', 'n1', "
            + sentAt
            + ", "
            + sentFor
            + "), span('b', 'a', 'n2', "
            + receivedAt
            + ", 9), span('c', 'b', 'n2', "
            + (receivedAt + 1)
            + ", 9)]}); const lane = w.shapeFor(1000).lane; const view = {from: 0, to: lane.width,"
            + " top: 0, width: 1000, height: 400}; const all = w.outlineOf(t, {closed: new Set(), foldOf() {}}); return"
            + " w.hops(t, all.visible, w.boxes(t, all, view), view).map(h => `${h.row} lane+${h.fromX -"
            + " lane.x}>lane+${h.toX - lane.x} ${h.toY > h.fromY ? 'down' : 'up'}`).join(); })");
  }

  @Test
  void aNameKeepsItsColorBesideOthersAndNoTwoShareAStyle() {
    String styles =
        """
        (() => {
          const names = Array.from({length: 12}, (_, index) => `group ${'x'.repeat(index)}`);
          const before = m.stylesOf(names.slice(4, 8));
          const all = m.stylesOf(names);
          return [[...before].every(([name, {colour}]) => all.get(name).colour === colour),
            new Set([...before.values()].map(each => each.colour)).size,
            new Set([...all.values()].map(each => each.colour + each.dash)).size];
        })()""";

    assertThat(person.model("series-colors", styles)).isEqualTo(List.of(true, 4L, 12L));
  }

  @Test
  void twoNamesThatWantOneColorDisplaceNoThird() {
    String styles =
        """
        (() => {
          const [one, , third] = ['pod-1', 'pod-7', 'pod-8'].map(name => m.stylesOf([name]).get(name).colour);
          const all = m.stylesOf(['pod-1', 'pod-7', 'pod-8']);
          return [all.get('pod-1').colour === one, all.get('pod-7').colour === one, all.get('pod-8').colour === third];
        })()""";

    assertThat(person.model("series-colors", styles)).isEqualTo(List.of(true, false, true));
  }

  @Test
  void aStackBeginsWithTheApplicationsFramesOfTheInnermostCauseOrElseWithAServers() {
    String frames =
        """
        [['java.lang.IllegalStateException: failed (twice)',
          '\\tat org.springframework.web.Servlet.service(Servlet.java:1)',
          '\\tat app//com.shop.Orders.place(Orders.java:7)',
          'Caused by: java.io.IOException: closed',
          '\\tat java.base/java.io.File.open(Native Method)',
          '\\tat com.shop.Files$$SpringCGLIB$$0.read(<generated>)',
          '\\tat com.shop.Files.read(Files.java:9)',
          '\\tat com.shop.Orders.place(Orders.java:7)'],
         ['at sun.nio.ch.File.force(File.java:2)', 'at org.apache.kafka.Log.flush(Log.java:3)']]
          .map(lines => m.ownFrames(lines.join('\\n')).map(each => each.name).join())""";

    assertThat(person.model("stacks", frames))
        .isEqualTo(List.of("Files.read,Orders.place", "Log.flush"));
  }

  @Test
  void aResourceHasRisenOnlyAboveItsEarlierPeak() {
    String rises =
        """
        [[25, 25, 50, 100], [5, 80, 10, 70], [0, 0, 5, 0], [9, 9]].map(values => 100 * m.riseOf(
          values.map((value, second) => ({atUnixNano: `${second}000000000`, value})), '1970-01-01T00:00:02Z', 20))""";

    assertThat(person.model("node-details", rises)).isEqualTo(List.of(75L, 0L, 25L, 0L));
  }

  @Test
  void aTraceparentLeadsToItsSpan() {
    String header = "traceparent: 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    assertThat(person.model("completion", "m.pathOfQuery('" + header + "', {})"))
        .isEqualTo("/trace/0af7651916cd43dd8448eb211c80319c?span=b7ad6b7169203331");
  }

  @Test
  void aUrlReadAndWrittenIsTheSame() {
    assertThat(
            person.model(
                "route",
                "(() => { const url = new URL('http://h/trace/a%20b?span=1&find=x%26y&range=1h');"
                    + " const defaults = {span: '', find: '', view: 'bars'}; return"
                    + " m.tracePath(m.lastSegment(url), m.readState(url, defaults), defaults);"
                    + " })()"))
        .isEqualTo("/trace/a%20b?span=1&find=x%26y&range=1h");
    assertThat(person.model("route", "m.pathTo('/', {service: 'a b', range: '15m'})"))
        .isEqualTo("/?service=a+b");
  }

  @ParameterizedTest
  @CsvSource({
    "/?from=5&to=9, /?from=5&to=9",
    "/trace/abc/?uiFind=x, /trace/abc?find=x",
    "/protocols, /protocols/",
    "/incident/?range=1h, /incidents?range=1h",
    "/?from=1970-01-01T00:00:05Z&to=1970-01-01T01:00:09.5+01:00, /?from=5000000000&to=9500000000",
    "/?from=1970-02-30&to=soon, /?from=1970-02-30&to=soon",
    "/dependencies, /services",
    "/search?traceID=abc, /trace/abc",
    "/search?service=a&operation=all&lookback=2d, /traces?service=a&range=2d",
    "/search?start=5&end=9&lookback=custom, /traces?from=5000&to=9000",
    "/search?tags={%22a%22:%22b+c%22}&tag=d:e:f, /traces?tags=a%3D%22b+c%22&tags=d%3De%3Af"
  })
  void aTypedUrlOrOneOfJaegerIsCorrected(String old, String current) {
    assertThat(
            person.model(
                "route",
                "(url => url.pathname + url.search)(m.normalize(new URL('http://h" + old + "')))"))
        .isEqualTo(current);
  }

  @ParameterizedTest
  @CsvSource({
    "/services, /?range=1h, /services?range=1h",
    "/trace/a?span=1, /?range=1h&from=5&to=9&family=raft, /trace/a?span=1&range=1h&from=5&to=9",
    "/?range=24h, /services?range=1h, /?range=24h",
    "/services, /, /services"
  })
  void aLinkToAnotherViewKeepsTheTimeRangeUnlessItHasItsOwn(
      String link, String current, String followed) {
    assertThat(
            person.model(
                "time-range",
                "(link => { m.keepScope(link, new URL('http://h"
                    + current
                    + "')); return link.pathname + link.search; })(new URL('http://h"
                    + link
                    + "'))"))
        .isEqualTo(followed);
  }

  @ParameterizedTest
  @CsvSource({"'', 0-100", "20-50, 20-50", "20-, 20-100", "-50, 0-50", "50-20, 50-100", "x, 0-100"})
  void aZoomIsAPartOfTheTraceOrAllOfIt(String zoom, String part) {
    assertThat(
            person.model(
                "waterfall", "(({from, to}) => `${from}-${to}`)(m.zoomOf('" + zoom + "', 100))"))
        .isEqualTo(part);
  }

  @Test
  void whoSendsAndWhoReceivesIsToldApart() {
    assertThat(
            person.model(
                "trace",
                "m.readTrace({spans: ['PRODUCER', 'CONSUMER', 'CLIENT', 'SERVER', 'INTERNAL']"
                    + ".map((kind, i) => ({spanId: 's' + i, kind, startUnixNano: String(i)}))})"
                    + ".part.join(' ')"))
        .isEqualTo("sends receives calls serves ");
  }

  @Test
  void tagsAreReadAndWrittenAsLogfmt() {
    assertThat(
            person.model("tags", "JSON.stringify(m.parseTags('raft.term=7 who!=\"a b\" n >= 5'))"))
        .isEqualTo("[\"raft.term= 7\",\"who!= a b\",\"n>= 5\"]");
    assertThat(person.model("tags", "m.parseTags(m.formatTags({a: 'b\\n\\\\n\"\\x01='}))[0]"))
        .isEqualTo("a= b\n\\n\"\1=");
  }

  @ParameterizedTest
  @CsvSource({
    "tags, error",
    "tags, a=\"b",
    "tags, a=\"b\"c=d",
    "tags, a=1 a=2",
    "tags, a=>1",
    "tags, a= b=1",
    "tags, a=\"App\\Jobs\"",
    "minDuration, 500",
    "maxDuration, 1ns",
    "range, constructor",
    "range, 0",
    "from, 5",
    "to, noon",
    "limit, all",
    "shortest, 1s",
    "since, noon",
    "spans, some",
    "hide, streams"
  })
  void aParameterThatCannotBeReadHasAMessage(String name, String value) {
    String valid =
        "tags: '', minDuration: '1s', maxDuration: '', shortest: '', longest: '', range: '2h', from: '', to: '', limit: '9', hide: ''";
    assertThat(
            person.model(
                "filters",
                "'%s' in m.searchProblems({%s, %s: String.raw`%s`})"
                    .formatted(name, valid, name, value)))
        .isEqualTo(true);
  }

  @Test
  void theAxisOfALongTraceHasTicksAtWholeMinutesAndHours() {
    assertThat(person.model("time", "m.ticks(0, 200e9, 4).map(t => t / 60e9).join()"))
        .isEqualTo("0,1,2,3");
    assertThat(person.model("time", "m.ticks(0, 40 * 3600e9, 4).map(t => t / 3600e9).join()"))
        .isEqualTo("0,12,24,36");
  }

  @ParameterizedTest
  @CsvSource({
    "db.system.name=postgresql db.namespace=orders db.collection.name=items, PostgreSQL orders",
    "db.system=postgresql db.name=orders, PostgreSQL orders",
    "db.system.name=redis db.namespace=0 server.address=cache, Redis",
    "db.system=house_made, house_made",
    "messaging.system=kafka messaging.destination.name=orders, Apache Kafka orders",
    "messaging.system=kafka messaging.destination=orders, Apache Kafka orders",
    "http.request.method=GET server.address=stock server.port=8080, GET stock:8080",
    "http.method=GET net.peer.name=stock net.peer.port=8080, GET stock:8080",
    "http.method=GET http.url=http://stock:8080/items?id=7, GET stock:8080",
    "rpc.service=etcdserverpb.KV net.sock.peer.addr=10.0.0.2 net.sock.peer.port=2379,"
        + " 10.0.0.2:2379",
    "rpc.service=etcdserverpb.KV, etcdserverpb.KV",
    "http.method=GET server.address=10.0.0.2 service.peer.name=stock, stock",
    "http.method=GET server.address=10.0.0.2 peer.service=stock, stock",
    "raft.term=7, ''"
  })
  void whomAClientCalledIsSaidInCurrentAndOlderNames(String attributes, String callee) {
    assertThat(
            person.model(
                "callee",
                "Promise.all([import('/page/model/registry.js'),"
                    + " import('/page/api.js')]).then(async ([r, api]) => { const registry ="
                    + " await api.registry(); const attributes = '"
                    + attributes
                    + "'.split(' ').map(pair => ({key: pair.split('=')[0], value:"
                    + " pair.slice(pair.indexOf('=') + 1)})); return m.calleeOf({kind: 'CLIENT',"
                    + " attributes}, (key, value) => r.memberTitle(registry.openTelemetry.get(key),"
                    + " value)); })"))
        .isEqualTo(callee);
  }

  @Test
  void namesFromDifferentAnswersGetOneForm() {
    String names =
        "[['n1', 'eu'], ['n1@eu', 'eu'], ['n1', 'default']].map(each => m.namingAmong(%s)(...each)).join()";
    assertThat(person.model("meshes", names.formatted("['eu']"))).isEqualTo("n1,n1,n1@default");
    assertThat(person.model("meshes", names.formatted("['default', 'eu']")))
        .isEqualTo("n1@eu,n1@eu,n1");
  }

  @Test
  void aNewRequestAndLeavingThePageAbortTheOneBefore() {
    assertThat(
            person.model(
                "../parts/loader",
                "(async () => { const host = {addController() {}, requestUpdate() {}}; const"
                    + " signals = []; const loader = new m.Loader(host, signal => {"
                    + " signals.push(signal); return new Promise(done => setTimeout(done, 20,"
                    + " signals.length)); }); loader.run(); await loader.run(); const second ="
                    + " loader.value; loader.run(); const aborted = () => signals.map(signal =>"
                    + " signal.aborted); const before = aborted(); loader.hostDisconnected();"
                    + " return [before, aborted(), second]; })()"))
        .isEqualTo(List.of(List.of(true, false, false), List.of(true, true, true), 2L));
  }

  private static String span(String id, String parent, long start) {
    return "{spanId: '%s', parentSpanId: '%s', name: 'x', startUnixNano: '%d', durationNano: '2'}"
        .formatted(id, parent, start);
  }

  private Object rows(String... spans) {
    return person.model(
        "trace",
        "(() => { const t = m.readTrace({traceId: 't', spans: ["
            + String.join(",", spans)
            + "]}); return t.spans.map((s, row) => s.spanId + t.depth[row]).join(' '); })()");
  }
}
