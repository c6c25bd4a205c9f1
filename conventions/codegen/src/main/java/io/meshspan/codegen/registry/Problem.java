package io.meshspan.codegen.registry;

/**
 * A mistake in the registry.
 *
 * @param at its location
 * @param message what is wrong
 * @param advice how to fix it
 */
public record Problem(Location at, String message, String advice) {
  @Override
  public String toString() {
    return at + ": " + message + "; " + advice;
  }
}
