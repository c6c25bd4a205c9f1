package io.meshspan.mesh.dao;

/**
 * A new value of a parameter.
 *
 * @param value in the parameter's unit, 0 or more
 */
public record ParameterChange(Parameter parameter, long value) {
  /** For example {@code setRttLimitMicros(60000)}. */
  String call() {
    return parameter.setter() + "(" + value + ")";
  }
}
