package io.meshspan.codegen;

/**
 * A file generated from the registry.
 *
 * @param path relative to the output folder, with slashes
 * @param text its content
 */
public record GeneratedFile(String path, String text) {
  /** In the second line of generated sources. Other generators also write "Generated from". */
  public static final String NOTICE = "Change that file, not this one.";
}
