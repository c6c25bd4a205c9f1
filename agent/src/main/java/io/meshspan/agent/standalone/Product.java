package io.meshspan.agent.standalone;

import java.util.Locale;
import java.util.Optional;

/** A library or server that is traced. */
record Product(String name, Optional<String> version) {
  /** The last word of the name in lower case. */
  String system() {
    return name.substring(name.lastIndexOf(' ') + 1).toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return name + version.map(number -> " " + number).orElse("");
  }
}
