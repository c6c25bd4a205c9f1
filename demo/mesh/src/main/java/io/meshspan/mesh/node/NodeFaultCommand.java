package io.meshspan.mesh.node;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of standard input that starts or ends a fault of the node: {@code FAULT out-of-gas begin},
 * {@code FAULT out-of-gas end}, {@code FAULT slow-follower begin by_ms=200}.
 *
 * @param delay for faults that delay something, otherwise zero
 */
record NodeFaultCommand(NodeFault fault, boolean isActive, Duration delay) {
  private static final Pattern FORM =
      Pattern.compile("FAULT ([a-z-]{1,40}) (?:(begin)(?: by_ms=([0-9]{1,6}))?|end)");

  /** Empty for other lines and unknown faults. */
  static Optional<NodeFaultCommand> parse(String line) {
    Matcher form = FORM.matcher(line);
    if (!form.matches()) {
      return Optional.empty();
    }
    boolean isActive = form.group(2) != null;
    Duration by =
        form.group(3) == null ? Duration.ZERO : Duration.ofMillis(Long.parseLong(form.group(3)));
    return NodeFault.parse(form.group(1)).map(fault -> new NodeFaultCommand(fault, isActive, by));
  }
}
