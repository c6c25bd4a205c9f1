package io.meshspan.cli.family;

import io.meshspan.backend.family.Families;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.codegen.json.RegistryJson;
import io.meshspan.codegen.registry.FamilyFolder;
import io.meshspan.codegen.registry.InvalidRegistryException;
import io.meshspan.codegen.registry.Registry;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --families}. */
public final class FamiliesOption {
  @Option(
      names = "--families",
      paramLabel = "DIR",
      description = "The folder with your own span families, one YAML file for each.")
  private Path folder;

  FamiliesOption() {}

  public boolean isSet() {
    return folder != null;
  }

  /** Reads the folder; only the built-in families without one. */
  public Families read() {
    return isSet() ? Families.of(RegistryJson.withoutOpenTelemetry(registry())) : Families.BUILT_IN;
  }

  Registry registry() {
    try {
      return isSet() ? FamilyFolder.load(folder) : Registry.load();
    } catch (InvalidRegistryException e) {
      throw new UserErrorException("invalid family:\n" + e.getMessage(), e);
    } catch (IOException e) {
      throw new UserErrorException("--families: " + e.getMessage(), e);
    }
  }
}
