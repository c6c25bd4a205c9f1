package io.meshspan.api.core;

/** An enumerated attribute value. */
public interface WireValue {
  /** The value in the registry, for example {@code timed_out}. Never empty. */
  String wireValue();
}
