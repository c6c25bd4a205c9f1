package io.meshspan.codegen.registry;

/**
 * The text of a registry file.
 *
 * @param path as shown in messages and generated files, for example {@code conventions/raft.yaml}
 * @param text YAML
 * @param isOwn whether it is a user's family rather than a built-in one
 */
public record RegistrySource(String path, String text, boolean isOwn) {
  /** Creates the source of a built-in file. */
  public RegistrySource(String path, String text) {
    this(path, text, false);
  }

  /** The family's ID: the file name without its extension. */
  String id() {
    return idOf(path);
  }

  static String idOf(String path) {
    return path.replaceAll(".*/|(?i)\\.ya?ml$", "");
  }
}
