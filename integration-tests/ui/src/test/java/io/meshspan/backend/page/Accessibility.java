package io.meshspan.backend.page;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The rules of WCAG 2.2 AA, as axe-core checks them: names, roles and contrast. */
final class Accessibility {
  private Accessibility() {}

  static List<?> violations(Person person, Chromium chromium) throws IOException {
    if (person.ask("typeof axe").equals("undefined")) {
      try (InputStream axe = Accessibility.class.getResourceAsStream("/axe.min.js")) {
        chromium
            .driver()
            .executeCdpCommand(
                "Runtime.evaluate",
                Map.of("expression", new String(axe.readAllBytes(), StandardCharsets.UTF_8)));
      }
    }
    // Text that fades in has no contrast at first. One script ends the animations and starts axe,
    // so that the page cannot add another in between.
    return (List<?>)
        person.ask(
            """
        (async () => {
          const roots = [document, ...all(document, '*').flatMap(element => element.shadowRoot ?? [])];
          for (const animation of roots.flatMap(root => root.getAnimations())) {
            if (animation.effect.getComputedTiming().endTime < Infinity) animation.finish();
          }
          const {violations} = await axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'], resultTypes: ['violations']});
          return violations.map(({id, nodes}) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`);
        })()
        """);
  }
}
