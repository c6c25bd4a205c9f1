package io.meshspan.cli.findings;

import io.meshspan.api.catalog.NearestName;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.InvalidSettingsException;
import io.meshspan.diagnosis.settings.SettingsParser;
import io.meshspan.log.text.NotTextException;
import io.meshspan.log.text.TextFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --diagnosis-settings}. */
public final class SettingsOption {
  @Option(
      names = "--diagnosis-settings",
      paramLabel = "FILE",
      description =
          "Kinds and services that the diagnosis leaves out, and its thresholds. Each line is a"
              + " setting, such as \"ignore-services: batch-*\".")
  private Path file;

  SettingsOption() {}

  boolean isSet() {
    return file != null;
  }

  /** Reads the file; the defaults without one. */
  public DiagnosisSettings read() {
    if (file == null) {
      return DiagnosisSettings.DEFAULTS;
    }
    try {
      return new SettingsParser(FindingKinds.ofBuild().byName().keySet(), NearestName::to)
          .parse(TextFile.readSettings(file));
    } catch (NoSuchFileException e) {
      throw invalid("there is no file " + file, e);
    } catch (InvalidSettingsException | NotTextException e) {
      throw invalid(file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw invalid("cannot read " + file + ": check that it is a readable file", e);
    }
  }

  private static UserErrorException invalid(String message, Exception cause) {
    return new UserErrorException("--diagnosis-settings: " + Printable.line(message), cause);
  }
}
