package io.meshspan.query.directory;

import io.meshspan.query.QueryService;
import io.meshspan.query.directory.FoundNames.Name;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeIds;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Searches the names of one store. The web UI asks on each page and keystroke, so the names of a
 * large range are reused for a short time. Thread-safe.
 */
public final class NameSearch {
  /** How old reused names may be, and how far the ends of their range may be from those wanted. */
  private static final Duration MAX_AGE = Duration.ofSeconds(30);

  /** So few spans are read for each request, and a new sender then appears at once. */
  private static final long FEW_SPANS = 20_000;

  private static final int MAX_LISTS = 8;

  private record NameList(
      Optional<MeshId> mesh, TimeRange range, Instant readAt, List<Name> names) {
    boolean covers(Optional<MeshId> wantedMesh, TimeRange wanted) {
      return mesh.equals(wantedMesh)
          && Math.abs(wanted.startEpochNanos() - range.startEpochNanos()) <= MAX_AGE.toNanos()
          && Math.abs(wanted.endEpochNanos() - range.endEpochNanos()) <= MAX_AGE.toNanos();
    }
  }

  private record Match(Name name, String text) {}

  private final InstantSource clock;
  private final Deque<NameList> newestFirst = new ArrayDeque<>();

  public NameSearch(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Matches ignoring case: whole names first, then prefixes, then other substrings.
   *
   * @param text "" matches nothing
   */
  public FoundNames find(QueryService queries, TimeRange range, String text, int limit) {
    List<Name> names = recent(queries.mesh(), range).orElseGet(() -> read(queries, range));
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (NameType type : NameType.values()) {
      counts.put(
          lowerCase(type.name()), (int) names.stream().filter(each -> each.type() == type).count());
    }
    return new FoundNames(counts, text.isEmpty() ? List.of() : match(names, text, limit));
  }

  private static List<Name> match(List<Name> names, String text, int limit) {
    String wanted = lowerCase(text);
    return names.stream()
        .map(
            each ->
                new Match(each, lowerCase(wanted.contains("@") ? each.name() : withoutMesh(each))))
        .filter(each -> each.text().contains(wanted))
        .sorted(
            Comparator.comparingInt((Match each) -> rank(each.text(), wanted))
                .thenComparing(each -> each.name().type())
                .thenComparing(each -> each.name().name(), NodeIds.NATURAL_ORDER)
                .thenComparing(each -> each.name().mesh().orElse(MeshId.DEFAULT)))
        .limit(limit)
        .map(Match::name)
        .toList();
  }

  /** Where there are several meshes, a node's name ends with its own, as in {@code node-3@eu}. */
  private static String withoutMesh(Name name) {
    return name.mesh().map(mesh -> mesh.local(name.name())).orElse(name.name());
  }

  private static int rank(String name, String wanted) {
    return name.equals(wanted) ? 0 : name.startsWith(wanted) ? 1 : 2;
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  private synchronized Optional<List<Name>> recent(Optional<MeshId> mesh, TimeRange range) {
    Instant now = clock.instant();
    newestFirst.removeIf(each -> Duration.between(each.readAt(), now).abs().compareTo(MAX_AGE) > 0);
    return newestFirst.stream()
        .filter(each -> each.covers(mesh, range))
        .findFirst()
        .map(NameList::names);
  }

  private List<Name> read(QueryService queries, TimeRange range) {
    List<Name> names = NameScan.read(queries, range);
    if (queries.countSpansOfAllMeshes(range) > FEW_SPANS && !queries.warnings().isPartial()) {
      keep(new NameList(queries.mesh(), range, clock.instant(), names));
    }
    return names;
  }

  private synchronized void keep(NameList list) {
    newestFirst.addFirst(list);
    if (newestFirst.size() > MAX_LISTS) {
      newestFirst.removeLast();
    }
  }
}
