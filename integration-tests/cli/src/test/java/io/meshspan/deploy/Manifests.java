package io.meshspan.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.cli.MeshspanProcess;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Reads the manifests of {@code deploy/kubernetes} like Kubernetes. */
final class Manifests {
  static final Path DEPLOY = MeshspanProcess.REPOSITORY.resolve("deploy");
  static final Path KUBERNETES = DEPLOY.resolve("kubernetes");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

  private Manifests() {}

  /** A container with its variables resolved. */
  record Start(List<String> arguments, Map<String, String> environment) {}

  /** Returns all documents of a YAML file. */
  static List<JsonNode> documents(Path file) throws IOException {
    List<JsonNode> documents = new ArrayList<>();
    try (Reader text = Files.newBufferedReader(file)) {
      new Load(LoadSettings.builder().build())
          .loadAllFromReader(text)
          .forEach(document -> documents.add(JSON.valueToTree(document)));
    }
    return documents;
  }

  /** Returns the object of this kind in a folder's manifest. */
  static JsonNode object(String folder, String kind) throws IOException {
    return documents(KUBERNETES.resolve(folder).resolve(folder + ".yaml")).stream()
        .filter(document -> document.path("kind").asText().equals(kind))
        .findFirst()
        .orElseThrow(() -> new NoSuchElementException(folder + " has no " + kind));
  }

  static JsonNode pod(String folder) throws IOException {
    return object(folder, "StatefulSet").at("/spec/template/spec");
  }

  static JsonNode container(String folder) throws IOException {
    return pod(folder).path("containers").path(0);
  }

  static List<String> texts(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(element -> texts.add(element.asText()));
    return texts;
  }

  /**
   * Returns a container as it is started.
   *
   * @param pod the pod's fields, such as {@code metadata.name}
   */
  static Start start(JsonNode container, Map<String, String> pod) {
    Map<String, String> environment = new LinkedHashMap<>();
    for (JsonNode variable : container.path("env")) {
      String field = variable.at("/valueFrom/fieldRef/fieldPath").asText();
      String value =
          field.isEmpty() ? expanded(variable.path("value").asText(), environment) : pod.get(field);
      environment.put(variable.path("name").asText(), value);
    }
    List<String> arguments =
        texts(container.path("args")).stream().map(each -> expanded(each, environment)).toList();
    return new Start(arguments, environment);
  }

  /** Like Kubernetes, leaves references to variables that are not set before. */
  private static String expanded(String text, Map<String, String> environment) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found -> environment.getOrDefault(found.group(1), "\\" + found.group()));
  }
}
