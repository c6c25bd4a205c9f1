package io.meshspan.agent.standalone;

import java.util.Optional;

/** Inlines the advice of one library into its class files. Loads none of the library's classes. */
public interface Weaver {
  /** Says why the library's version does not fit the hooks. */
  Optional<String> problem();

  /** Returns the class file with its hooks; null if it has none. */
  byte[] weave(String className, byte[] original);
}
