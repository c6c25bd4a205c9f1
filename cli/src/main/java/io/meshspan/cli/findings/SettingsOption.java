package io.meshspan.cli.findings;

import io.meshspan.api.catalog.NearestName;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.InvalidSettingsException;
import io.meshspan.diagnosis.settings.SettingsFile;
import io.meshspan.diagnosis.settings.SettingsParser;
import io.meshspan.diagnosis.settings.SettingsSource;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --diagnosis-settings}. */
public final class SettingsOption {
  @Option(
      names = "--diagnosis-settings",
      paramLabel = "FILE",
      description =
          "Tunes the diagnosis: thresholds, what it leaves out, what alerts, and your own rules."
              + " A line may be \"ignore-services: batch-*\". A backend reloads the file when it changes.")
  private Path file;

  SettingsOption() {}

  boolean isSet() {
    return file != null;
  }

  /** Reads the file; the defaults without one. */
  public SettingsSource read(FindingKinds kinds) {
    if (file == null) {
      return DiagnosisSettings.defaultsFor(kinds);
    }
    try {
      return SettingsFile.open(file, new SettingsParser(kinds, NearestName::to));
    } catch (InvalidSettingsException e) {
      throw new UserErrorException("--diagnosis-settings: " + Printable.line(e.getMessage()), e);
    }
  }
}
