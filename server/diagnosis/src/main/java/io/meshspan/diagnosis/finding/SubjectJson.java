package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Subjects in JSON: {@code {"type": "link", "names": ["a", "b"]}}. */
final class SubjectJson {
  private static final Map<Class<?>, String> TYPES =
      Map.ofEntries(
          Map.entry(Subject.OfNode.class, "node"),
          Map.entry(Subject.OfLink.class, "link"),
          Map.entry(Subject.OfService.class, "service"),
          Map.entry(Subject.OfDependency.class, "dependency"),
          Map.entry(Subject.OfGroup.class, "group"),
          Map.entry(Subject.OfFunction.class, "function"),
          Map.entry(Subject.OfAccount.class, "account"),
          Map.entry(Subject.OfResource.class, "resource"),
          Map.entry(Subject.Whole.class, "mesh"),
          Map.entry(Subject.Rest.class, "others"),
          Map.entry(Subject.OfConsumerGroup.class, "consumer-group"),
          Map.entry(Subject.OfClient.class, "client"),
          Map.entry(Subject.OfTable.class, "table"),
          Map.entry(Subject.OfDatacenter.class, "datacenter"),
          Map.entry(Subject.OfTopic.class, "topic"),
          Map.entry(Subject.OfTransaction.class, "transaction"));

  private SubjectJson() {}

  static ObjectNode write(Subject subject) {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("type", TYPES.get(subject.getClass()));
    List<String> names = subject.nodes().isEmpty() ? List.of(subject.text()) : subject.nodes();
    names.forEach(json.putArray("names")::add);
    return subject instanceof Subject.OfNode node ? json.put("member", node.isMember()) : json;
  }

  /** Reads the subjects of a finding. Older versions stored only their texts. */
  static List<Subject> ofFinding(JsonNode finding) {
    if (finding.has("about")) {
      return finding.get("about").valueStream().map(SubjectJson::read).toList();
    }
    List<Subject> subjects = new ArrayList<>();
    for (JsonNode each : finding.required("subjects")) {
      subjects.add(
          subjects.contains(Subject.Whole.MESH)
              ? new Subject.OfGroup(each.asText())
              : guess(each.asText()));
    }
    return subjects;
  }

  private static Subject read(JsonNode json) {
    String name = json.required("names").required(0).asText();
    return switch (json.required("type").asText()) {
      case "node" -> new Subject.OfNode(name, json.path("member").asBoolean());
      case "link" -> new Subject.OfLink(name, json.get("names").required(1).asText());
      default -> Subject.of(json.get("type").asText(), name);
    };
  }

  private static Subject guess(String text) {
    int link = text.indexOf("--");
    if (link >= 0) {
      return new Subject.OfLink(text.substring(0, link), text.substring(link + 2));
    }
    if (text.equals(Subject.Whole.MESH.text())) {
      return Subject.Whole.MESH;
    }
    // A replica's name is its service and its instance.
    return text.endsWith("()")
        ? new Subject.OfFunction(text)
        : new Subject.OfNode(text, !text.contains(" "));
  }
}
