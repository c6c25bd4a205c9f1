package io.meshspan.codegen.registry;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if the registry is invalid. Contains all problems, not only the first. */
public final class InvalidRegistryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<Problem> problems;

  InvalidRegistryException(List<Problem> problems) {
    super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** Returns the problems by file and line; never empty. */
  public List<Problem> problems() {
    return problems;
  }
}
