package io.meshspan.agent.evidence.hook;

import io.meshspan.agent.evidence.profile.HookSpec;
import io.meshspan.agent.evidence.profile.HookSpec.Attribute;
import io.meshspan.agent.evidence.profile.HookSpec.Condition;
import io.meshspan.agent.evidence.profile.HookSpec.Text;
import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.ValueType;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.lang.invoke.VarHandle;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;

/** Turns an object's fields into the attributes of its hook's span. For one thread. */
final class FieldSampler {
  static final int MAX_TEXT_LENGTH = 256;

  private static final int MAX_READINGS = 4;

  private final HookSpec spec;
  private final HookHost host;
  private final FieldPaths paths;

  FieldSampler(HookSpec spec, HookHost host) {
    this.spec = spec;
    this.host = host;
    paths = new FieldPaths(host::open);
  }

  /**
   * Reads until two readings in a row are equal, since one may mix two states. Empty if none are,
   * or if the object has nothing to report.
   *
   * @throws PathException if a path does not fit the object
   */
  Optional<Attributes> sample(Object target) {
    Optional<Attributes> previous = Optional.empty();
    for (int i = 0; i < MAX_READINGS; i++) {
      Optional<Attributes> next = Optional.empty();
      try {
        VarHandle.acquireFence(); // most fields are not volatile
        next = read(target);
      } catch (PathException | SecurityException e) {
        throw e;
      } catch (RuntimeException e) {
        // A collection has changed, or an ID has no text.
      }
      if (next.isPresent() && next.equals(previous)) {
        return next;
      }
      previous = next;
    }
    return Optional.empty();
  }

  private Optional<Attributes> read(Object target) {
    if (!spec.when().stream().allMatch(each -> test(target, each))
        || spec.unless().stream().anyMatch(each -> test(target, each))) {
      return Optional.empty();
    }
    AttributesBuilder values = Attributes.builder();
    for (Attribute each : spec.attributes()) {
      if (!follow(target, each.path(), value -> put(values, each, value))
          && spec.span().required().contains(each.description())) {
        return Optional.empty();
      }
    }
    return Optional.of(values.build());
  }

  private boolean test(Object target, Condition condition) {
    Predicate<Object> isMet =
        condition.value().isEmpty()
            ? value -> !Boolean.FALSE.equals(value)
            : value -> textOf(value).equals(condition.value().get());
    return follow(target, condition.path(), isMet);
  }

  /** Returns false if the path has no value. */
  private boolean follow(Object target, Text path, Predicate<Object> use) {
    try {
      Object value = paths.read(target, path.value());
      return value != null && use.test(value);
    } catch (PathException e) {
      throw new PathException(spec.locate(path, e.getMessage()));
    }
  }

  /** Returns false if the value stands for none. */
  private boolean put(AttributesBuilder values, Attribute attribute, Object value) {
    AttributeDescription declared = attribute.description();
    requireFit(declared, value.getClass());
    if (declared.type() == ValueType.STRING_LIST) {
      List<String> texts =
          paths.items(value).stream()
              .filter(Objects::nonNull)
              .map(this::textOf)
              .filter(text -> !isAbsent(attribute, text))
              .toList();
      values.put(AttributeKey.stringArrayKey(declared.key()), texts.isEmpty() ? null : texts);
      return !texts.isEmpty();
    }
    String text = textOf(value);
    if (isAbsent(attribute, text)) {
      return false;
    }
    switch (declared.type()) {
      case STRING -> values.put(declared.key(), text);
      case ENUM -> values.put(declared.key(), attribute.values().get(text));
      case BOOLEAN -> values.put(declared.key(), (Boolean) value);
      default -> {
        double number = ((Number) value).doubleValue();
        if (!Double.isFinite(number) || number < declared.min() || number > declared.max()) {
          return false;
        } else if (declared.type() == ValueType.LONG) {
          values.put(declared.key(), ((Number) value).longValue());
        } else {
          values.put(declared.key(), number);
        }
      }
    }
    return true;
  }

  private static boolean isAbsent(Attribute attribute, String text) {
    return text.isEmpty()
        || attribute.absent().filter(text::equals).isPresent()
        || !(attribute.values().isEmpty() || attribute.values().containsKey(text));
  }

  /** Throws unless a value of this class, which is not primitive, suits the attribute. */
  static void requireFit(AttributeDescription attribute, Class<?> type) {
    String needed =
        switch (attribute.type()) {
          case STRING_LIST, LONG_LIST -> FieldPaths.isList(type) ? "" : "an array, a list or a set";
          case LONG, DOUBLE ->
              isPlain(type) && Number.class.isAssignableFrom(type) ? "" : "a number";
          case BOOLEAN -> type == Boolean.class ? "" : "a boolean";
          case ENUM -> isPlain(type) ? "" : "an enum, a string, a number or a boolean";
          case STRING -> isContainer(type) ? "a single value" : "";
        };
    if (!needed.isEmpty()) {
      throw new PathException(
          attribute.key() + " needs " + needed + ", but the path ends at " + type.getTypeName());
    }
  }

  /** Its text would have the application's data, and may take a lock. */
  private static boolean isContainer(Class<?> type) {
    return FieldPaths.isList(type) || Map.class.isAssignableFrom(type);
  }

  /** Whether its text needs no code of the application. */
  static boolean isPlain(Class<?> type) {
    return type == String.class
        || type == Boolean.class
        || Enum.class.isAssignableFrom(type)
        || (Number.class.isAssignableFrom(type) && type.getPackageName().equals("java.lang"));
  }

  private String textOf(Object value) {
    String text = isPlain(value.getClass()) ? plainText(value) : idOf(value);
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
  }

  private static String plainText(Object value) {
    return value instanceof Enum<?> constant ? constant.name() : value.toString();
  }

  private String idOf(Object id) {
    for (Class<?> type = id.getClass(); type != null; type = type.getSuperclass()) {
      Text template = spec.ids().get(type.getName());
      if (template != null) {
        return HookSpec.PLACEHOLDER
            .matcher(template.value())
            .replaceAll(part -> Matcher.quoteReplacement(partOf(id, part)));
      }
    }
    String name = id.getClass().getName();
    if (isContainer(id.getClass())) {
      throw new PathException(name + " is a map or a list, and no ID");
    }
    String text;
    try {
      text = Objects.requireNonNull(id.toString());
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) { // the application's code
      String failure = "toString of " + name + " fails, so spans are missing. List it under ids.";
      host.warn(spec.locate(spec.className(), failure));
      throw new IllegalStateException(e.getClass().getName());
    }
    if (text.startsWith(name + "@")) { // it would differ on each node
      throw new PathException(name + " has no toString; list it under ids");
    }
    return text;
  }

  private String partOf(Object id, MatchResult placeholder) {
    Object value = Objects.requireNonNull(paths.read(id, placeholder.group(1)));
    requirePart(placeholder, value.getClass());
    return placeholder.group(2) == null
        ? plainText(value)
        : HexFormat.of().toHexDigits(((Number) value).longValue());
  }

  /** Throws unless a value of this class, which is not primitive, suits the placeholder. */
  static void requirePart(MatchResult placeholder, Class<?> type) {
    boolean isHex = placeholder.group(2) != null;
    if (!isPlain(type) || (isHex && !Number.class.isAssignableFrom(type))) {
      throw new PathException(
          (placeholder.group() + " needs " + (isHex ? "a number" : "a string, a number or an enum"))
              + (", but the path ends at " + type.getTypeName()));
    }
  }
}
