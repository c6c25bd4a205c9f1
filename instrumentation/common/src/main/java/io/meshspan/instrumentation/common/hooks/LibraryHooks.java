package io.meshspan.instrumentation.common.hooks;

import java.util.List;
import java.util.Optional;

/** The hooks of one library, and all that a version must have for them. */
public interface LibraryHooks {
  /** The library's name in the log, such as {@code Apache Kafka}. */
  String name();

  /** A class that all versions have. Without it, nothing is checked or logged. */
  String markerClass();

  /** The simple name of the class that the advice calls. It is in this class's package. */
  String root();

  /** The methods to instrument. */
  List<Hook> hooks();

  /** What the hooks read by reflection. */
  default List<Accessor> accessors() {
    return List.of();
  }

  /** Says why the library's version is not supported, whatever its classes have. */
  default Optional<String> versionProblem(ClassLoader loader) {
    return Optional.empty();
  }
}
