package io.meshspan.conventions.yaml;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if a file is invalid. Contains all problems, not only the first. */
public final class InvalidYamlException extends RuntimeException {
  private final transient List<Problem> problems;

  InvalidYamlException(List<Problem> problems) {
    super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  /** Returns the problems by file and line; never empty. */
  public List<Problem> problems() {
    return problems;
  }
}
