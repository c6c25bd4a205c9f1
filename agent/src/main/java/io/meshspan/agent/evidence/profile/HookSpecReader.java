package io.meshspan.agent.evidence.profile;

import static java.util.stream.Collectors.joining;

import io.meshspan.agent.evidence.profile.HookSpec.Attribute;
import io.meshspan.agent.evidence.profile.HookSpec.Condition;
import io.meshspan.agent.evidence.profile.HookSpec.Text;
import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.api.catalog.SpanDescription;
import io.meshspan.api.catalog.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads an entry of {@code hooks}. It admits only what the span's family declares. */
final class HookSpecReader {
  private static final String STATUS_SPANS = "raft.status, mesh.view";
  private static final String NAMES = "[\\w$]++(\\.[\\w$]++)*+";

  private HookSpecReader() {}

  static HookSpec read(String file, YamlValue entry) {
    entry.requireKeys("class, span, after, around, when, unless, ids, attributes");
    YamlValue after = entry.get("after");
    boolean isTimed = entry.get("around").isPresent();
    after.require(!isTimed || !after.isPresent(), "left out beside around");
    YamlValue methods = isTimed ? entry.get("around") : after;
    methods.require(!methods.items().isEmpty(), "a list of methods");
    YamlValue name = entry.get("span");
    Optional<SpanDescription> span =
        SpanCatalog.find(isTimed ? name.text() : name.oneOf(STATUS_SPANS));
    name.require(span.isPresent(), "a span of a built-in family, such as raft.log_flush");
    // The agent's listener uses the JDK, so it would call itself.
    YamlValue type = entry.get("class");
    type.require(!type.text().matches("(java|jdk|sun)\\..*"), "a class outside the JDK");
    Map<String, Text> ids = new HashMap<>();
    entry.get("ids").fields().forEach(each -> ids.put(each.name(), template(each)));
    return new HookSpec(
        file,
        text(type, NAMES, "the full name of a class, such as com.example.Node"),
        span.orElseThrow(),
        methods.items().stream().map(each -> text(each, "[\\w$]+", "a method's name")).toList(),
        isTimed,
        entry.get("when").items().stream().map(HookSpecReader::condition).toList(),
        entry.get("unless").items().stream().map(HookSpecReader::condition).toList(),
        ids,
        attributes(entry.get("attributes"), span.orElseThrow()));
  }

  private static List<Attribute> attributes(YamlValue map, SpanDescription span) {
    List<AttributeDescription> declared =
        Stream.concat(span.required().stream(), span.optional().stream())
            .filter(each -> each.type() != ValueType.LONG_LIST)
            .toList();
    if (map.isPresent()) {
      map.requireKeys(declared.stream().map(AttributeDescription::key).collect(joining(", ")));
    }
    List<Attribute> attributes = new ArrayList<>();
    for (AttributeDescription each : declared) {
      YamlValue value = map.get(each.key());
      if (value.isPresent() || span.required().contains(each)) {
        attributes.add(attribute(value, each));
      }
    }
    return attributes;
  }

  private static Attribute attribute(YamlValue value, AttributeDescription description) {
    if (value.isMapping()) {
      value.requireKeys("from, values, absent");
    }
    Text path = path(value.isMapping() ? value.get("from") : value);
    YamlValue given = value.get("values");
    String members = String.join(", ", description.members());
    given.require(
        members.isEmpty() == given.fields().isEmpty(),
        members.isEmpty()
            ? "left out, since " + description.key() + " is no enumeration"
            : "a mapping of the field's values to " + members);
    Map<String, String> values = new HashMap<>();
    given.fields().forEach(each -> values.put(each.name(), each.oneOf(members)));
    return new Attribute(
        description, path, values, value.get("absent").optional().map(YamlValue::text));
  }

  private static Text path(YamlValue value) {
    return text(value, NAMES, "a path of fields and indexes, such as view.members.0");
  }

  private static Condition condition(YamlValue value) {
    String[] sides = text(value, NAMES + "(=\\S+)?", "PATH or PATH=VALUE").value().split("=", 2);
    return new Condition(new Text(sides[0], value.line()), Stream.of(sides).skip(1).findFirst());
  }

  private static Text template(YamlValue value) {
    String rest = HookSpec.PLACEHOLDER.matcher(value.text()).replaceAll("");
    value.require(
        !rest.equals(value.text()) && rest.matches("[^{}]*"),
        "a text with paths in braces, such as \"{host}:{port}\" or \"{bits:hex}\"");
    return new Text(value.text(), value.line());
  }

  private static Text text(YamlValue value, String pattern, String allowed) {
    value.require(value.isPresent() && value.text().matches(pattern), allowed);
    return new Text(value.text(), value.line());
  }
}
