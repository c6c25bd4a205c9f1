package io.meshspan.agent.evidence.setting;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.EvidenceSource;
import io.meshspan.agent.evidence.JvmLaunch;
import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.SettingsTracker;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reports the scopes {@code jvm} and {@code libraries}. */
public final class JvmSettings implements EvidenceSource {
  private SettingsTracker tracker = new SettingsTracker(JvmSettings::isListed);
  private SettingsTracker libraryTracker = SettingsTracker.unfiltered();
  private Map<String, String> libraries = Map.of();
  private final Interval interval = new Interval(15_000_000_000L);
  private final Map<String, String> settings = new HashMap<>();
  private final BooleanSupplier isWanted;
  private final BooleanSupplier isStrict;
  private boolean hasLimits = true;

  public JvmSettings(BooleanSupplier isWanted, BooleanSupplier isStrict) {
    this.isStrict = isStrict;
    this.isWanted = isWanted;
  }

  /** Sends all settings again, as a new channel needs. Call it on the polling thread. */
  public void repeat() {
    tracker = new SettingsTracker(JvmSettings::isListed);
    libraryTracker = SettingsTracker.unfiltered();
  }

  @Override
  public void poll(long now, Consumer<EvidenceReport> reports) {
    if (!isWanted.getAsBoolean() || !interval.isDue(now)) {
      return;
    } else if (settings.isEmpty()) {
      settings.putAll(parse(JvmLaunch.current().flags()));
      if (isStrict.getAsBoolean()) { // hashed names would differ between nodes without a shared key
        settings.keySet().removeIf(name -> name.contains("."));
      }
      settings.put("Java version", find("([\\d.]+)", Runtime.version().toString()));
      String main = JvmLaunch.current().program();
      String paths =
          System.getProperty("java.class.path")
              + File.pathSeparator
              + System.getProperty("jdk.module.path");
      libraries = isStrict.getAsBoolean() ? Map.of() : LibraryVersions.of(paths, main);
      Object file = ClassLoader.getSystemResource(main.replace('.', '/') + ".class");
      settings.put("version", find("-(\\d+\\.\\d[\\w.-]*)\\.[jw]ar\\b", main + " " + file));
    }
    settings.put("processors", String.valueOf(Runtime.getRuntime().availableProcessors()));
    try {
      if (hasLimits) {
        String limits = Files.readString(Path.of("/proc/self/limits"));
        settings.put("file descriptor limit", find("open files +(\\w+)", limits));
      }
    } catch (IOException | SecurityException e) {
      hasLimits = settings.containsKey("file descriptor limit"); // then none was left just now
    }
    tracker.update("jvm", Map.copyOf(settings), now).forEach(span -> reports.accept(span::apply));
    libraryTracker.update("libraries", libraries, now).forEach(span -> reports.accept(span::apply));
  }

  /** A property needs a value and a name of the usual form, since any other may be a secret. */
  static Map<String, String> parse(List<String> flags) {
    Map<String, String> values = new HashMap<>();
    for (String flag : flags) {
      if (flag.matches("-XX:[+-]\\w+")) {
        values.put("-XX:" + flag.substring(5), String.valueOf(flag.charAt(4) == '+'));
      } else if (flag.matches("-X(m[xsn]|ss)\\w+|-Xint")) {
        values.put(find("(-Xint|-X..)", flag), flag.equals("-Xint") ? "true" : flag.substring(4));
      } else if (flag.matches(
          "(-XX:\\w+|-D(?!meshspan\\.|otel\\.)[a-z][\\w-]*(\\.[a-z4][\\w-]*){1,9})=.*")) {
        values.put(find("(?:-D)?([^=]+)", flag), flag.substring(flag.indexOf('=') + 1));
      }
    }
    return values;
  }

  /** Only the name of a property has a dot. */
  static boolean isListed(String name, Object value) {
    return name.startsWith("-X")
        ? value.toString().matches("(?i)\\d+(\\.\\d+|[kmgt])?")
        : !name.contains(".");
  }

  private static String find(String regex, String text) {
    Matcher matcher = Pattern.compile(regex).matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }
}
