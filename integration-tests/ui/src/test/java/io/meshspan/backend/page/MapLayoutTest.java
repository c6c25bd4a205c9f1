package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The modules behind the service map, run in the browser. Graphs are written as "a>b b>c". */
@ExtendWith(OpenPage.class)
@Tag("browser")
class MapLayoutTest {
  private static final long SEED = Long.getLong("test.seed", 1);

  /** A name that begins with "entry" is an entry point. */
  private static final String GRAPH =
      """
      const graph = text => {
        const words = text.split(' ').map(word => word.split('>'));
        return {
          nodes: [...new Set(words.flat())].map(name => ({name, isEntry: name.startsWith('entry'), count: 1})),
          edges: words.filter(ends => ends.length === 2).map(([from, to]) => ({from, to, count: 1})),
        };
      };
      const arranged = (text, earlier) => m.arrange(graph(text).nodes, graph(text).edges, earlier);
      const placed = arrangement => m.place(arrangement, {widthOf: name => 90 + 5 * name.length, boxHeight: 42}, 900);
      const order = ({layers}) => layers.map(layer => layer.filter(slot => slot.isBox).map(slot => slot.key.slice(1)));
      """;

  private final Person person;

  MapLayoutTest(Person person) {
    this.person = person;
  }

  @BeforeEach
  void open() {
    person.isAt("/");
  }

  @ParameterizedTest
  @CsvSource({
    "web>cart cart>db web>db, web / cart / db",
    "entry>z z>a a>z a>db, entry / z / a / db",
    "entry>a a>b b>entry, entry / a / b",
    "a>b b>c c>a, a / b / c",
    "a>a a>b alone, a / b"
  })
  void layersFollowTheLongestPathAndCyclesLeadBackToTheEntry(String calls, String layers) {
    assertThat(layout("order(arranged('%s')).join(' / ')".formatted(calls))).isEqualTo(layers);
  }

  @Test
  void aTreeHasNoCrossingsThoughItsNamesSuggestSome() {
    String tree = "r>a r>b r>c a>z a>w b>y c>x c>v z>k w>m y>j x>n v>i";

    assertThat(
            layout(
                """
                {
                  const {pointsOf} = placed(arranged('%1$s'));
                  const lines = graph('%1$s').edges.map(pointsOf);
                  return lines.flatMap(([a, b]) => lines.filter(([c, d]) => a[0] === c[0] && a[1] < c[1] && b[1] > d[1]));
                }"""
                    .formatted(tree)))
        .isEqualTo(List.of());
  }

  @Test
  void inAnyGraphBoxesAreApartAndLinesJoinTheirEndsWithoutTouchingOtherBoxes() {
    Random random = new Random(SEED);
    for (int nodes : new int[] {1, 2, 3, 5, 8, 20, 50, 100}) {
      String calls = randomGraph(random, nodes, nodes * (1 + random.nextInt(3)));

      assertThat(
              layout(
                  """
                  {
                    const {nodes, edges} = graph('%1$s');
                    const {boxes, pointsOf, width, height} = placed(arranged('%1$s'));
                    const meet = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
                    const touches = ([x, y], box) => (x === box.x || x === box.x + box.width) && y > box.y && y < box.y + box.height;
                    const all = [...boxes.values()];
                    const wrong = nodes.filter(({name}) => {
                      const box = boxes.get(name);
                      return !(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height)
                          || all.some(other => other !== box && meet(box, other));
                    });
                    return wrong.concat(edges.filter(({from, to}) => from !== to).filter(edge => {
                      const points = pointsOf(edge);
                      const parts = points.slice(1).map(([x, y], i) => ({x: Math.min(x, points[i][0]), y: Math.min(y, points[i][1]),
                          width: Math.abs(x - points[i][0]), height: Math.abs(y - points[i][1])}));
                      return !touches(points[0], boxes.get(edge.from)) || !touches(points.at(-1), boxes.get(edge.to))
                          || parts.some(part => all.some(box => meet(part, box)));
                    }));
                  }"""
                      .formatted(calls)))
          .as("seed %d: %s", SEED, calls)
          .isEqualTo(List.of());
    }
  }

  @Test
  void aRefreshMovesNothingWhateverTheOrderOfTheAnswer() {
    String calls = randomGraph(new Random(SEED), 30, 50);

    assertThat(
            layout(
                """
                {
                  const first = arranged('%1$s');
                  const reversed = '%1$s'.split(' ').reverse().join(' ');
                  return new Set([first, arranged(reversed), arranged(reversed, first)]
                      .map(each => JSON.stringify([...placed(each).boxes]))).size;
                }"""
                    .formatted(calls)))
        .as("seed %d", SEED)
        .isEqualTo(1L);
  }

  @Test
  void aNewCallKeepsTheOrderThatTheReaderKnows() {
    String calls = "a>x b>y c>z";
    String more = calls + " a>z";

    assertThat(layout("order(arranged('%s')).join(' / ')".formatted(more)))
        .isNotEqualTo("a,b,c / x,y,z");
    assertThat(layout("order(arranged('%s', arranged('%s'))).join(' / ')".formatted(more, calls)))
        .isEqualTo("a,b,c / x,y,z");
  }

  @ParameterizedTest
  @CsvSource({
    "a>b b>a b>c c>b a>c, true",
    "a>b b>a, false",
    "a>b b>a b>c c>b c>d c>e c>f c>g, false"
  })
  void onlyPeersThatMostlyCallEachOtherAreOnARing(String calls, boolean isRing) {
    assertThat(run("ring-layout", "m.isOfPeers(graph('%s'))".formatted(calls))).isEqualTo(isRing);
  }

  @Test
  void boxesOnARingAreApart() {
    for (int nodes = 3; nodes <= 12; nodes++) {
      assertThat(
              run(
                  "ring-layout",
                  """
        {
          const names = Array.from({length: %d}, (_, i) => 'n' + i);
          const all = [...m.ring(names, {widthOf: () => 160, boxHeight: 64}, 300).boxes.values()];
          return all.filter(a => a.x < 0 || all.some(b => a !== b && Math.abs(a.x - b.x) < 170 && Math.abs(a.y - b.y) < 74));
        }"""
                      .formatted(nodes)))
          .as("%d nodes", nodes)
          .isEqualTo(List.of());
    }
  }

  @ParameterizedTest
  @CsvSource({"d, b c d e f", "OTH, b c other x others", "other, b c other", "nothing, ''"})
  void aFocusHasWhatIsTwoCallsUpOrDown(String focus, String names) {
    String calls = "a>b b>c c>d d>e e>f f>g c>other x>others";
    Object found =
        run(
            "services",
            "m.focused(graph('%s'), '%s').nodes.map(n => n.name)".formatted(calls, focus));

    assertThat(found).isEqualTo(names.isEmpty() ? List.of() : List.of(names.split(" ")));
  }

  @Test
  void ofAThousandServicesThoseWithPriorityAreDrawnWithinTheLimits() {
    String calls = randomGraph(new Random(SEED), 1_000, 100) + " " + everyoneCallsEveryone(25);

    assertThat(
            run(
                "services",
                """
                {
                  const {nodes, edges} = m.drawable(graph('%s'), name => Number(name === 's999'));
                  return [nodes.length, edges.length, nodes[0].name];
                }"""
                    .formatted(calls)))
        .isEqualTo(List.of(100L, 400L, "s999"));
  }

  @ParameterizedTest
  @CsvSource({
    "rateText(0), 0/s",
    "rateText(1234.5), 1 235/s",
    "rateText(0.256), 0.26/s",
    "rateText(0.05), 3/min",
    "rateText(0.001), 3.6/h",
    "shareText(0), 0 %",
    "shareText(0.00001), <0.1 %",
    "shareText(0.0234), 2.3 %",
    "shareText(0.9999), >99 %",
    "shareText(1), 100 %"
  })
  void aFigureIsShortAndNeverRoundedToNoneOrAll(String call, String text) {
    assertThat(run("services", "m." + call + ".replace(/\\u202f/g, ' ')")).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "service, web, default, web",
    "service, web, eu, web@eu",
    "service, web, us, ''",
    "dependency, Redis cache, default, Redis cache",
    "node, web hl5js, default, web",
    "node, web shop x1, default, web shop",
    "node, n1, default, etcd",
    "group, web, default, ''"
  })
  void aFindingMarksItsSubjectOrTheServiceOfItsNode(
      String type, String name, String mesh, String marked) {
    assertThat(
            run(
                "service-findings",
                """
                m.concerned({mesh: '%s', about: [{type: '%s', names: ['%s']}]},
                    ['web', 'web@eu', 'web shop', 'Redis cache', 'etcd'].map(name => ({name, mesh: name.split('@')[1] ?? 'default'})),
                    [{node: 'n1', mesh: 'default', service: 'etcd'}]).join()"""
                    .formatted(mesh, type, name)))
        .isEqualTo(marked);
  }

  private Object layout(String body) {
    return run("map-layout", body);
  }

  private Object run(String module, String body) {
    return person.model(module, "{" + GRAPH + "return (() => " + body + ")(); }");
  }

  /** With cycles, calls of a service to itself, and services without calls. */
  private static String randomGraph(Random random, int nodes, int edges) {
    Set<String> words = new TreeSet<>();
    IntStream.range(0, nodes).forEach(node -> words.add("s" + node));
    for (int i = 0; i < edges; i++) {
      words.add("s" + random.nextInt(nodes) + ">s" + random.nextInt(nodes));
    }
    return String.join(" ", words);
  }

  private static String everyoneCallsEveryone(int nodes) {
    return IntStream.range(0, nodes * nodes)
        .mapToObj(pair -> "s" + pair / nodes + ">s" + pair % nodes)
        .collect(Collectors.joining(" "));
  }
}
