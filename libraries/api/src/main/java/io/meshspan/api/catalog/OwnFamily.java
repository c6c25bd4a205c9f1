package io.meshspan.api.catalog;

import io.meshspan.api.core.ErrorGuard;
import io.opentelemetry.api.trace.SpanKind;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.Logger;

/**
 * A family that an application has generated from its own YAML file, as its resource in {@code
 * META-INF/meshspan} describes it. The description is data, not a class, because the agent
 * extension and the annotation processor cannot load the application's classes. Immutable.
 */
public final class OwnFamily {
  private static final String FOLDER = "META-INF/meshspan/";

  private final String id;
  private final Properties properties;

  private OwnFamily(String id, Properties properties) {
    this.id = id;
    this.properties = properties;
  }

  /** Opens the resources of a class path. */
  @FunctionalInterface
  public interface Resources {
    /** Returns null or throws if there is no such resource. */
    InputStream open(String name) throws IOException;
  }

  /** Returns the family whose ID is the prefix of this span name, if the class path has it. */
  public static Optional<OwnFamily> find(String spanName, Resources resources) {
    String id = SpanUse.namespaceOf(spanName);
    if (!id.matches("[a-z0-9_]+")) {
      return Optional.empty();
    }
    try (InputStream in = resources.open(FOLDER + id + ".properties")) {
      if (in == null) {
        return Optional.empty();
      }
      Properties properties = new Properties();
      properties.load(in);
      return Optional.of(new OwnFamily(id, properties));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the families on the application's class path. Never throws. */
  public static List<OwnFamily> all() {
    return listedIn(ClassPathIndex.loaders());
  }

  private static List<OwnFamily> listedIn(List<ClassLoader> loaders) {
    List<OwnFamily> families = new ArrayList<>();
    for (Map.Entry<String, ClassLoader> each :
        ClassPathIndex.read(FOLDER + "families", loaders).entrySet()) {
      find(each.getKey() + ".", each.getValue()::getResourceAsStream).ifPresent(families::add);
    }
    return families;
  }

  /**
   * Returns whether the SDK can know the sensitive attributes of a family, and logs a warning if
   * not. Generated code then leaves them out.
   */
  public static boolean isRedacted(String id) {
    List<OwnFamily> visible = new ArrayList<>();
    // An agent's SDK starts before any class loader of the application exists.
    new ErrorGuard(id)
        .run(
            () ->
                visible.addAll(
                    ClassPathIndex.hasAgent()
                        ? listedIn(List.of(ClassLoader.getSystemClassLoader()))
                        : all()));
    boolean isListed = visible.stream().anyMatch(each -> each.id.equals(id));
    if (!isListed) {
      String warning =
          "The sensitive attributes of the family %s cannot be redacted: %sfamilies on the class path does not list it. Add the generated resources.";
      new ErrorGuard(id)
          .run(() -> Logger.getLogger("io.meshspan.api").warning(warning.formatted(id, FOLDER)));
    }
    return isListed;
  }

  /** Only logs the warning of {@link #isRedacted}. Code that was generated earlier calls it. */
  public static void warnUnlessRedacted(String id) {
    var unused = isRedacted(id);
  }

  /** The qualified name of the generated class that starts its spans. */
  public String className() {
    return properties.getProperty("class");
  }

  /** The qualified name of an enumerated attribute's Java type. */
  public String enumType(AttributeDescription attribute) {
    return properties.getProperty("enum." + attribute.key());
  }

  /** Its spans, with only their names and types: no texts, units, ranges or examples. */
  public List<SpanDescription> spans() {
    return words("spans").stream().map(this::span).toList();
  }

  /** Names of attributes that can identify a person. */
  public List<String> sensitiveAttributes() {
    return words("sensitive");
  }

  /** Rules of strict privacy, by the name of a string attribute. */
  public Map<String, String> strictRules() {
    return pairs("strict");
  }

  /** Spans that are evidence of findings, as rules of tail sampling. */
  public List<String> evidenceOfFindings() {
    return words("evidence");
  }

  private SpanDescription span(String name) {
    return new SpanDescription(
        name,
        id,
        "",
        properties.getProperty("method." + name),
        "",
        words("kinds." + name).stream().map(SpanKind::valueOf).toList(),
        attributes("required." + name),
        attributes("optional." + name),
        pairs("events." + name).entrySet().stream()
            .map(
                each ->
                    new EventDescription(
                        each.getKey(), each.getValue(), attributes("event." + each.getKey())))
            .toList());
  }

  private List<AttributeDescription> attributes(String list) {
    List<AttributeDescription> attributes = new ArrayList<>();
    pairs(list)
        .forEach(
            (key, setter) ->
                attributes.add(
                    AttributeDescription.of(
                        key,
                        ValueType.valueOf(properties.getProperty("type." + key)),
                        setter,
                        words("members." + key))));
    return attributes;
  }

  private Map<String, String> pairs(String key) {
    Map<String, String> pairs = new LinkedHashMap<>();
    words(key).stream()
        .map(each -> each.split(":", 2))
        .forEach(pair -> pairs.put(pair[0], pair[1]));
    return pairs;
  }

  private List<String> words(String key) {
    String text = properties.getProperty(key, "");
    return text.isEmpty() ? List.of() : List.of(text.split(" "));
  }
}
