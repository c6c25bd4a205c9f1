package io.meshspan.mesh.dao;

import io.meshspan.api.propagation.TraceContext;
import java.math.BigInteger;
import java.util.List;

/**
 * A proposed parameter change.
 *
 * @param id ID in the governor
 * @param cause context of the span that created the proposal; later spans link to it
 * @param arguments arguments of {@code propose}: targets, values, calls, description
 */
public record Proposal(
    BigInteger id, ParameterChange change, TraceContext cause, List<Object> arguments) {
  public Proposal {
    arguments = List.copyOf(arguments);
  }

  /** The ID is a hash of the arguments. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Proposal proposal && id.equals(proposal.id);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }
}
