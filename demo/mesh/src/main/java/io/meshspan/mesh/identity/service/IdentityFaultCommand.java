package io.meshspan.mesh.identity.service;

import io.meshspan.mesh.topology.NodeId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command on standard input that injects a fault into a node's certificates, such as {@code FAULT
 * svid-expiry node-2 begin} or {@code FAULT untrusted-peer node-2 end}.
 */
record IdentityFaultCommand(NodeId node, Flaw flaw, boolean begins) {
  private static final Pattern FORM =
      Pattern.compile("FAULT (svid-expiry|untrusted-peer) (node-[1-9]) (begin|end)");

  /** A fault of issued certificates. */
  enum Flaw {
    EXPIRED,
    /** Signed by an unknown authority. */
    UNTRUSTED
  }

  /** Returns empty if the line is not a command. */
  static Optional<IdentityFaultCommand> parse(String line) {
    Matcher form = FORM.matcher(line);
    return form.matches()
        ? Optional.of(
            new IdentityFaultCommand(
                NodeId.parse(form.group(2)),
                form.group(1).equals("svid-expiry") ? Flaw.EXPIRED : Flaw.UNTRUSTED,
                form.group(3).equals("begin")))
        : Optional.empty();
  }
}
