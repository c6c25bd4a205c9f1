package io.meshspan.query.traceql.ast;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A field of a span. */
public sealed interface Field {
  /** The name in a query. */
  String text();

  /** Whether the value is a duration in nanoseconds. */
  default boolean isDuration() {
    return false;
  }

  record OfScope(Scope scope, String name) implements Field {
    @Override
    public String text() {
      return scope.prefix + name;
    }
  }

  /** Scopes of attributes. */
  enum Scope {
    /** The span, then its resource. */
    ANY("."),
    SPAN("span."),
    RESOURCE("resource."),
    EVENT("event."),
    LINK("link."),
    INSTRUMENTATION("instrumentation.");

    private final String prefix;

    Scope(String prefix) {
      this.prefix = prefix;
    }

    public static OfScope read(String text) {
      for (Scope scope : values()) {
        if (text.startsWith(scope.prefix)) {
          return new OfScope(scope, text.substring(scope.prefix.length()));
        }
      }
      throw new IllegalArgumentException(text);
    }
  }

  /** Intrinsic fields, which every span has. */
  enum Intrinsic implements Field {
    DURATION(ValueType.NUMBER, "duration", "span:duration"),
    NAME(ValueType.TEXT, "name", "span:name"),
    STATUS(ValueType.STATUS, "status", "span:status"),
    STATUS_MESSAGE(ValueType.TEXT, "statusMessage", "span:statusMessage"),
    KIND(ValueType.KIND, "kind", "span:kind"),
    SPAN_ID(ValueType.TEXT, "span:id"),
    /** Zeros for a root span. */
    PARENT_ID(ValueType.TEXT, "span:parentID"),
    CHILD_COUNT(ValueType.NUMBER, "span:childCount"),
    TRACE_ID(ValueType.TEXT, "trace:id"),
    /** From the first start to the last end. */
    TRACE_DURATION(ValueType.NUMBER, "traceDuration", "trace:duration"),
    /** Empty if the root span is missing. */
    ROOT_NAME(ValueType.TEXT, "rootName", "trace:rootName"),
    /** Empty if the root span is missing. */
    ROOT_SERVICE(ValueType.TEXT, "rootServiceName", "trace:rootService"),
    /** Position in a depth-first traversal when entering the span, from 1. */
    NESTED_SET_LEFT(ValueType.NUMBER, "nestedSetLeft"),
    /** Position when leaving the span. */
    NESTED_SET_RIGHT(ValueType.NUMBER, "nestedSetRight"),
    /** {@link #NESTED_SET_LEFT} of the parent, -1 for a root span. */
    NESTED_SET_PARENT(ValueType.NUMBER, "nestedSetParent"),
    EVENT_NAME(ValueType.TEXT, "event:name"),
    EVENT_SINCE_START(ValueType.NUMBER, "event:timeSinceStart"),
    LINK_TRACE_ID(ValueType.TEXT, "link:traceID"),
    LINK_SPAN_ID(ValueType.TEXT, "link:spanID"),
    INSTRUMENTATION_NAME(ValueType.TEXT, "instrumentation:name"),
    INSTRUMENTATION_VERSION(ValueType.TEXT, "instrumentation:version");

    private final ValueType type;
    private final String name;
    private final String otherName;

    Intrinsic(ValueType type, String name) {
      this(type, name, name);
    }

    Intrinsic(ValueType type, String name, String otherName) {
      this.type = type;
      this.name = name;
      this.otherName = otherName;
    }

    public ValueType type() {
      return type;
    }

    @Override
    public boolean isDuration() {
      return this == DURATION || this == TRACE_DURATION || this == EVENT_SINCE_START;
    }

    @Override
    public String text() {
      return name;
    }

    /** Whether the value is a position in the tree. */
    private boolean isPlace() {
      return this == NESTED_SET_LEFT
          || this == NESTED_SET_RIGHT
          || this == NESTED_SET_PARENT
          || this == CHILD_COUNT;
    }

    /** Whether nearly every span has a different value. */
    public boolean isUnique() {
      return isDuration() || this == SPAN_ID || this == PARENT_ID || this == TRACE_ID;
    }

    /** All names except those of positions, sorted. */
    public static List<String> names() {
      return Arrays.stream(values())
          .filter(each -> !each.isPlace())
          .flatMap(each -> Stream.of(each.name, each.otherName))
          .distinct()
          .sorted()
          .toList();
    }

    public static Optional<Intrinsic> named(String name) {
      return Arrays.stream(values())
          .filter(each -> each.name.equals(name) || each.otherName.equals(name))
          .findFirst();
    }
  }

  /** The static type of an expression. */
  enum ValueType {
    /** An attribute, whose type is known only at run time. */
    UNKNOWN("an attribute"),
    /** A number or a duration. */
    NUMBER("a number"),
    TEXT("a string"),
    BOOL("a boolean"),
    STATUS("a status"),
    KIND("a kind"),
    NIL("nil");

    private final String text;

    ValueType(String text) {
      this.text = text;
    }

    /** The name in error messages. */
    public String text() {
      return text;
    }
  }
}
