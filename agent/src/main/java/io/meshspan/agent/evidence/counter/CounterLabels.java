package io.meshspan.agent.evidence.counter;

import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.profile.Profile;
import io.meshspan.agent.evidence.text.KnownNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names a counter and its subject without users' data, which an MBean's name may hold. */
record CounterLabels(List<Profile> profiles, KnownNames names, TextFilter filter) {
  private static final String HIDDEN = "…";
  private static final List<String> NAME_KEYS = List.of("type", "name");

  /** What Meshspan records anyway. */
  private static final Set<String> SUBJECT_KEYS =
      Set.of("topic", "partition", "keyspace", "table", "group", "client-id", "clientId");

  private static final Pattern CAMEL_CASE =
      Pattern.compile("(?:[a-z]{2,12})?(?:[A-Z]{1,3}[a-z]{1,14}){1,6}");
  private static final Pattern PLAIN = Pattern.compile("[\\w./ -]{1,80}");

  /** A topic, table or client as servers allow it, without a number as long as an account's. */
  private static final Pattern SUBJECT =
      Pattern.compile("(?!.*(?:\\d{13}|(?:\\d{4}[._-]){3}\\d))[\\w.-]{1,249}");

  String name(CounterFamily family, MBeanName mbean) {
    return family.isDeclared ? fill(family.spec.name(), mbean) : name(mbean, family.spec.name());
  }

  /** The MBean's type and name, and an attribute or "". */
  String name(MBeanName mbean, String attribute) {
    boolean isCode = attribute.isEmpty() || profileOf(mbean).isPresent() || isIdentifier(attribute);
    return Stream.concat(
            NAME_KEYS.stream().map(key -> value(mbean, key)),
            Stream.of(isCode ? attribute : filtered(attribute)))
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining(" "));
  }

  String subject(CounterFamily family, MBeanName mbean) {
    if (family.isDeclared) {
      String template = family.spec.subject();
      return names.hidesAny() ? template.replaceAll("\\{.*}", HIDDEN) : fill(template, mbean);
    }
    return mbean.keys().keySet().stream()
        .filter(key -> !NAME_KEYS.contains(key) && !names.hidesAny() && isLabel(mbean, key))
        .map(key -> key + " " + value(mbean, key))
        .collect(Collectors.joining(", "));
  }

  private static String fill(String template, MBeanName mbean) {
    return mbean.fill(
        template,
        key -> SUBJECT_KEYS.contains(key) && !isPlain(mbean, key) ? HIDDEN : mbean.get(key));
  }

  private static boolean isPlain(MBeanName mbean, String key) {
    String value = mbean.get(key);
    return value.isEmpty()
        || (SUBJECT_KEYS.contains(key) ? SUBJECT : PLAIN).matcher(value).matches();
  }

  private String value(MBeanName mbean, String key) {
    String value = mbean.get(key);
    boolean isKept =
        (isLabel(mbean, key) && isPlain(mbean, key)) || (key.equals("type") && isIdentifier(value));
    return isKept || value.isEmpty() ? value : filtered(value);
  }

  private boolean isLabel(MBeanName mbean, String key) {
    return profileOf(mbean).map(Profile::labels).orElse(SUBJECT_KEYS).contains(key);
  }

  static boolean isIdentifier(String text) {
    return CAMEL_CASE.matcher(text).matches() && !CounterGuesses.SECRET.matcher(text).find();
  }

  private String filtered(String text) {
    return filter.message(text, List.of(), null);
  }

  Optional<Profile> profileOf(MBeanName mbean) {
    return profiles.stream()
        .filter(each -> each.mbeans().stream().anyMatch(mbean::matches))
        .findFirst();
  }
}
