package io.meshspan.diagram;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a diagram needs of a span. Times are epoch nanoseconds by the clock of its node.
 *
 * @param parent its parent, or else its first link
 * @param process differs between the processes of a node
 * @param error empty unless it has failed
 */
public record DiagramSpan(
    Id id,
    Optional<Id> parent,
    String name,
    Kind kind,
    String node,
    String process,
    long start,
    long end,
    Map<String, String> attributes,
    Optional<String> error,
    List<Event> events) {

  /** The attributes of a resource that tell its process from others of the same node. */
  public static final List<String> PROCESS_KEYS =
      List.of("service.instance.id", "process.pid", "process.creation.time");

  /** The attributes whose values are names of the span's own node. */
  public static final List<String> NODE_KEYS = List.of("mesh.node.id", "mesh.member.id");

  /** IDs in hexadecimal. */
  public record Id(String trace, String span) {}

  /** OpenTelemetry's kinds, as far as they differ here. */
  public enum Kind {
    CLIENT,
    PRODUCER,
    OTHER;

    /** Takes the name of OpenTelemetry's constant. */
    public static Kind of(String name) {
      return name.equals("CLIENT") ? CLIENT : name.equals("PRODUCER") ? PRODUCER : OTHER;
    }
  }

  /** An event of a span. */
  public record Event(String name, long at, Map<String, String> attributes) {}

  /** Whether spans with this name show that a process starts, ends or pauses. */
  public static boolean isLifecycle(String name) {
    return (name.startsWith("mesh.node_") && !name.equals("mesh.node_discovery"))
        || name.equals("runtime.exit");
  }

  /** Whether spans with this name are periodic reports of a node's state. */
  public static boolean isStatus(String name) {
    return name.equals("mesh.view") || (name.endsWith("status") && Labels.isTyped(name));
  }

  String family() {
    return name.substring(0, Math.max(0, name.indexOf('.')));
  }
}
