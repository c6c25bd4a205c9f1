package io.meshspan.store.node;

import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the names that users see, so that no two nodes of a mesh share one. */
public final class NodeLabels {
  private static final int TAIL = 6;

  private NodeLabels() {}

  /**
   * The first name of a node that is not taken. A member has its id, else {@code service id}. A
   * replica has {@code service label}, or the service's name if it is the only one.
   *
   * @param isAlone whether the service has no other replica
   */
  public static String name(
      NodeKey key, ProcessIdentity process, boolean isAlone, Predicate<String> isTaken) {
    String service = process.service();
    String id = key.id();
    String whole = (service + " " + id).strip();
    Stream<String> names;
    if (key.isNamed()) {
      names = Stream.of(id, whole);
    } else {
      String labelled =
          process.label().equals(service) ? service : (service + " " + process.label()).strip();
      // Ids that begin with a time, such as UUIDs of version 7, differ at their end.
      String withTail = labelled + "…" + id.substring(Math.max(0, id.length() - TAIL));
      names =
          Stream.of(isAlone ? service : labelled, labelled, id.isEmpty() ? whole : withTail, whole);
    }
    return Stream.concat(names, Stream.iterate(2, n -> n + 1).map(n -> whole + " #" + n))
        .filter(isTaken.negate())
        .findFirst()
        .orElseThrow();
  }
}
