package io.meshspan.codegen.registry;

/**
 * The text of a registry file.
 *
 * @param path as shown in messages and generated files, for example {@code conventions/raft.yaml}
 * @param text YAML
 */
public record RegistrySource(String path, String text) {
  /** The family's ID: the file name without its extension. */
  String id() {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.endsWith(".yaml") ? name.substring(0, name.length() - ".yaml".length()) : name;
  }
}
