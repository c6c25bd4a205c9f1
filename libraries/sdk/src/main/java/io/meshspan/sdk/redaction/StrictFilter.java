package io.meshspan.sdk.redaction;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.AttributeType;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Enforces strict privacy. It builds spans and resources anew from what the {@link AllowList} has,
 * so whatever it does not know stays on the node. Immutable.
 */
final class StrictFilter {
  private static final String SETTING_NAMES = "runtime.settings.names";
  private static final AttributeKey<Boolean> IS_DECLARED =
      AttributeKey.booleanKey("runtime.counter.declared");

  /** The scopes in which a server's own code names the settings. */
  private static final Set<String> OF_SERVERS =
      Set.of("server cluster broker topic keyspace table all client user address".split(" ", -1));

  private final AllowList allowed = new AllowList();
  private final StrictValues values;

  StrictFilter(RedactedValue replacement) {
    values = new StrictValues(replacement);
  }

  SpanData apply(SpanData span) {
    boolean isServer = span.getKind() == SpanKind.SERVER; // its peer may be an end user
    Attributes attributes =
        apply(
            span.getAttributes(),
            name ->
                isServer && name.contains(".peer.") && name.startsWith("net")
                    ? StrictRule.DROP
                    : allowed.ruleOf(name));
    StatusData status = span.getStatus();
    return new StrictSpanData(
        new RedactedSpanData(
            span,
            allowed.isSpanOrEvent(span.getName())
                ? span.getName()
                : values.hashExcept(wordsOfName(attributes), span.getName()),
            StatusData.create(status.getStatusCode(), PlatformErrors.in(status.getDescription())),
            attributes,
            span.getEvents().stream().map(this::apply).toList(),
            span.getLinks().stream().map(this::apply).toList()));
  }

  Resource apply(Resource resource) {
    return Resource.create(applyAsToResource(resource.getAttributes()));
  }

  Attributes applyAsToResource(Attributes attributes) {
    return apply(attributes, allowed::ruleInResource);
  }

  private Attributes apply(Attributes attributes) {
    return apply(attributes, allowed::ruleOf);
  }

  private EventData apply(EventData event) {
    return EventData.create(
        event.getEpochNanos(),
        allowed.isSpanOrEvent(event.getName()) ? event.getName() : values.hash(event.getName()),
        apply(event.getAttributes()),
        event.getTotalAttributeCount());
  }

  private LinkData apply(LinkData link) {
    return LinkData.create(
        StrictSpanData.withoutVendorState(link.getSpanContext()),
        apply(link.getAttributes()),
        link.getTotalAttributeCount());
  }

  private Attributes apply(Attributes attributes, Function<String, StrictRule> rules) {
    AttributesBuilder sent = Attributes.builder();
    attributes.forEach(
        (key, value) -> {
          StrictRule rule = rules.apply(key.getKey());
          if (isSentAsItIs(key, value, rule)) {
            put(sent, key, value);
          } else if (value instanceof String text) {
            put(sent, key, apply(key.getKey(), rule, text, attributes));
          } else if (key.getType() == AttributeType.STRING_ARRAY) {
            List<String> texts = new ArrayList<>();
            for (Object each : (List<?>) value) {
              texts.add(apply(key.getKey(), rule, Objects.toString(each, ""), attributes));
            }
            put(sent, key, rule == StrictRule.DROP || texts.contains(null) ? null : texts);
          }
        });
    return sent.build();
  }

  private boolean isSentAsItIs(AttributeKey<?> key, Object value, StrictRule rule) {
    return switch (key.getType()) {
      case STRING -> rule == StrictRule.MEMBER && allowed.isMember(key.getKey(), value);
      case BOOLEAN, LONG, DOUBLE, LONG_ARRAY ->
          rule == StrictRule.NUMBER
              || rule == StrictRule.STATUS
              || rule == StrictRule.CODE
              || rule == StrictRule.KEEP;
      default -> false;
    };
  }

  @SuppressWarnings("unchecked") // the value has the type of the one that it replaces
  private static void put(AttributesBuilder attributes, AttributeKey<?> key, Object value) {
    if (value != null) {
      attributes.put((AttributeKey<Object>) key, value);
    }
  }

  private String apply(String name, StrictRule rule, String value, Attributes all) {
    if (isNamedByCode(name, value, all)) {
      return value;
    }
    // The lines of a message may look like frames.
    String message = rule == StrictRule.STACK ? text(all, "exception.message") : "";
    return values.apply(rule, message.contains("\n") ? value.replace(message, "") : value);
  }

  /** The exceptions to the registry's rules: names that neither an MBean nor a -D flag gives. */
  private static boolean isNamedByCode(String name, String value, Attributes all) {
    if (name.equals(SETTING_NAMES)) {
      String scope = text(all, "runtime.settings.scope");
      return scope.equals("jvm")
          ? !value.contains(".")
          : OF_SERVERS.contains(scope.split(" ", 2)[0]);
    }
    return name.equals("runtime.counter.name") && Boolean.TRUE.equals(all.get(IS_DECLARED));
  }

  /** OpenTelemetry builds a span's name from its attributes, as in {@code GET /orders/{id}}. */
  private Set<String> wordsOfName(Attributes sent) {
    Set<String> words = new HashSet<>();
    sent.forEach(
        (key, value) -> {
          if (allowed.ruleOf(key.getKey()) == StrictRule.CODE) {
            words.add(value.toString());
          }
        });
    words.add(text(sent, "rpc.service") + "/" + text(sent, "rpc.method"));
    String function = text(sent, "code.function.name");
    if (function.isEmpty()) {
      function = text(sent, "code.namespace") + "." + text(sent, "code.function");
    }
    words.add(function.substring(function.lastIndexOf('.', function.lastIndexOf('.') - 1) + 1));
    return words;
  }

  private static String text(Attributes attributes, String name) {
    return Objects.toString(attributes.get(AttributeKey.stringKey(name)), "");
  }
}
