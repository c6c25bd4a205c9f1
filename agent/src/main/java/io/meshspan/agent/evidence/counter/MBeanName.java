package io.meshspan.agent.evidence.counter;

import io.meshspan.agent.evidence.profile.MBeanPattern;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/** The parts of an MBean's name. {@link ObjectName} would keep them in the application's heap. */
record MBeanName(String domain, Map<String, String> keys) {
  private static final Pattern PAIR =
      Pattern.compile("([^=,]+)=(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^,]*))");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]+)}");

  static MBeanName of(ObjectName name) {
    Map<String, String> keys = new LinkedHashMap<>();
    Matcher pair = PAIR.matcher(name.getKeyPropertyListString());
    while (pair.find()) {
      keys.put(pair.group(1), pair.group(pair.group(2) == null ? 3 : 2));
    }
    return new MBeanName(name.getDomain(), keys);
  }

  boolean matches(MBeanPattern pattern) {
    return pattern.matches(domain, keys);
  }

  String get(String key) {
    return keys.getOrDefault(key, "");
  }

  /** Replaces each key in braces with its value. */
  String fill(String template) {
    return fill(template, this::get);
  }

  String fill(String template, UnaryOperator<String> values) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(each -> Matcher.quoteReplacement(values.apply(each.group(1))))
        .strip();
  }

  /** The name that differs from another in some values. */
  static ObjectName sibling(ObjectName name, Map<String, String> changed) throws JMException {
    String pairs =
        PAIR.matcher(name.getKeyPropertyListString())
            .replaceAll(
                each ->
                    Matcher.quoteReplacement(
                        changed.containsKey(each.group(1))
                            ? each.group(1) + "=" + changed.get(each.group(1))
                            : each.group()));
    return changed.isEmpty() ? name : new ObjectName(name.getDomain() + ":" + pairs);
  }
}
