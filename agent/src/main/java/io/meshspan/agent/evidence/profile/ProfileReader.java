package io.meshspan.agent.evidence.profile;

import io.meshspan.agent.evidence.profile.CounterSpec.Per;
import io.meshspan.api.runtime.CounterRole;
import io.meshspan.api.runtime.CounterUnit;
import io.meshspan.log.text.YamlText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the profile in one file. A mistake is one warning, and costs the entry that has it. */
record ProfileReader(String file, Consumer<String> warnings) {
  private static final String ROLES = "load, errors, latency, trouble, backlog, space, state";
  private static final String UNITS = "count, per_second, bytes, bytes_per_second, s, ms, us, ns";
  private static final Map<String, Double> SECONDS =
      Map.of("s", 1.0, "ms", 1e-3, "us", 1e-6, "ns", 1e-9);

  Optional<Profile> read(String text, boolean isBuiltIn) {
    try {
      var node = YamlText.parse(text);
      var root = new YamlValue("the file", node.orElse(null), 1, this::warn);
      if (!isBuiltIn) {
        root.checkKeys("agent", "; a backend has the others built in, or in its own settings");
      }
      YamlValue agent = root.get("agent");
      return isBuiltIn && !agent.isPresent() ? Optional.empty() : agent.read(this::profile);
    } catch (YamlText.InvalidException e) {
      warn(e.line, e.getMessage() + "; " + e.advice + ". The file is ignored.");
    } catch (RuntimeException e) {
      warn(1, "invalid YAML: " + e + ". The file is ignored.");
    }
    return Optional.empty();
  }

  private void warn(int line, String message) {
    warnings.accept((file + ":" + line + ": " + message).replaceAll("\\R|\\p{Cntrl}", " "));
  }

  private Profile profile(YamlValue agent) {
    agent.requireKeys("service, main_classes, mbeans, labels, ignored, counters, hooks");
    YamlValue name = agent.get("service");
    List<String> mains = agent.get("main_classes").list(YamlValue::text);
    if (name.isPresent() && mains.isEmpty()) {
      warn(name.line(), "service needs main_classes. It is ignored.");
    } else if (!name.isPresent() && !mains.isEmpty()) {
      warn(agent.get("main_classes").line(), "main_classes needs service. It is ignored.");
    }
    String service =
        mains.isEmpty() || !name.isPresent() ? "" : name.read(YamlValue::text).orElse("");
    return new Profile(
        service,
        service.isEmpty() ? List.of() : mains,
        agent.get("mbeans").list(ProfileReader::pattern),
        Set.copyOf(agent.get("labels").list(YamlValue::text)),
        agent.get("ignored").list(ProfileReader::pattern),
        agent.get("counters").list(ProfileReader::counter),
        agent.get("hooks").list(entry -> HookSpecReader.read(file, entry)));
  }

  private static MBeanPattern pattern(YamlValue value) {
    value.require(!value.text().matches("(:|[^:]*=).*"), "like DOMAIN:KEY=VALUE,KEY=VALUE");
    return new MBeanPattern(value.text());
  }

  private static CounterSpec counter(YamlValue map) {
    map.requireKeys("name, subject, role, mbean, attribute, per, mean_of, unit, above, failed");
    CounterRole role = CounterRole.of(map.get("role").oneOf(ROLES)).orElseThrow();
    String unit = unit(map.get("unit"), role);
    double scale = SECONDS.getOrDefault(unit, 1.0);
    boolean isMean = map.get("mean_of").isPresent();
    map.get("per").require(!isMean || !map.get("per").isPresent(), "left out beside mean_of");
    List<String> failed = map.get("failed").list(YamlValue::text);
    boolean isState = role == CounterRole.STATE;
    map.get("failed")
        .require(isState != failed.isEmpty(), isState ? "a list" : "left out, except for a state");
    return new CounterSpec(
        map.get("name").text(),
        map.get("subject").optional().map(YamlValue::text).orElse(""),
        role,
        pattern(map.get("mbean")),
        map.get("attribute").text(),
        map.get(isMean ? "mean_of" : "per").optional().map(ProfileReader::per),
        isMean,
        CounterUnit.of(unit).orElse(CounterUnit.SECONDS),
        scale,
        scale * map.get("above").optional().map(YamlValue::number).orElse(Double.POSITIVE_INFINITY),
        failed);
  }

  private static String unit(YamlValue unit, CounterRole role) {
    if (unit.isPresent() || role == CounterRole.LATENCY) {
      return unit.oneOf(role == CounterRole.LATENCY ? "s, ms, us, ns" : UNITS);
    }
    return switch (role) {
      case LOAD, ERRORS, TROUBLE -> "per_second";
      case SPACE -> "bytes_per_second";
      default -> "count";
    };
  }

  private static Per per(YamlValue value) {
    String text = value.text();
    value.require(
        text.matches("(([^=,]+=[^=,]*,)*[^=,]+=[^=,]*/)?[^=,/]+"),
        "ATTRIBUTE or KEY=VALUE,KEY=VALUE/ATTRIBUTE");
    int slash = text.lastIndexOf('/');
    Map<String, String> keys = new HashMap<>();
    for (String pair : slash < 0 ? new String[0] : text.substring(0, slash).split(",", -1)) {
      String[] sides = pair.strip().split("=", 2);
      keys.put(sides[0], sides[1]);
    }
    return new Per(keys, text.substring(slash + 1));
  }
}
