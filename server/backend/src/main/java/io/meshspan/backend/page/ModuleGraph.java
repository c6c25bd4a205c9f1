package io.meshspan.backend.page;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Which modules import which. A browser that is told this fetches them all at once, and not with a
 * round trip for each level of imports. Thread-safe.
 */
final class ModuleGraph {
  // A statement begins a line, or follows a semicolon or comment in Lit's minified files.
  private static final Pattern IMPORT =
      Pattern.compile(
          "(?m)(?:^|;|\\*/)(?:import|export)(?:[\\w\\s{},*$]*from)?\\s*[\"']([^\"'\\s]+)[\"']");
  private static final Pattern VIEW =
      Pattern.compile("path: '([^']+)'[^}]*?import\\('\\./([^']+)'\\)");

  private final Assets assets;
  private final Map<String, String> views = new LinkedHashMap<>();

  ModuleGraph(Assets assets) {
    this.assets = assets;
    VIEW.matcher(Assets.read(Assets.RESOURCES + "views.js"))
        .results()
        .forEach(view -> views.put(view.group(1), assets.folder() + view.group(2)));
  }

  /** The module of the view that the page shows at a path. */
  Optional<String> viewAt(String path) {
    return Optional.ofNullable(
        views.getOrDefault(path, views.get(path.substring(0, path.lastIndexOf('/') + 1) + ":id")));
  }

  /** All modules that the page needs before it can show a view. */
  Set<String> preloadsOf(Optional<String> view) {
    Set<String> found = new LinkedHashSet<>();
    visit(assets.folder() + "app.js", found);
    view.ifPresent(module -> visit(module, found));
    return found;
  }

  private void visit(String module, Set<String> found) {
    if (found.add(module)) {
      importsOf(module).forEach(each -> visit(each, found));
    }
  }

  private List<String> importsOf(String module) {
    return IMPORT
        .matcher(assets.resource(module).map(Assets::read).orElse(""))
        .results()
        .map(statement -> statement.group(1))
        .flatMap(
            name ->
                name.startsWith(".")
                    ? Optional.of(URI.create(module).resolve(name).getPath()).stream()
                    : assets.libraries().pathOf(name).stream())
        .toList();
  }
}
