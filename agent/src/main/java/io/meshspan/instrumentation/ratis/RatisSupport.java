package io.meshspan.instrumentation.ratis;

import java.util.Optional;

/**
 * Gives the agent's modules the library's rule for versions. Like the hooks beside it, it is in the
 * library's package so that the library needs no public class for the agent.
 */
public final class RatisSupport {
  private RatisSupport() {}

  /** Says why the Ratis of a class loader is not traced. */
  public static Optional<String> versionProblem(ClassLoader loader) {
    return RatisVersion.problem(loader);
  }
}
