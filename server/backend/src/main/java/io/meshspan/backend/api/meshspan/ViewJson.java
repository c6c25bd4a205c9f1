package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Writes records by the rules of {@link Json}. */
final class ViewJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .annotationIntrospector(new Annotations())
          .propertyNamingStrategy(new Names())
          .defaultPropertyInclusion(
              JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          // The endpoint decides when to send a chunk, and must see a cancellation as it is.
          .disable(
              SerializationFeature.FLUSH_AFTER_WRITE_VALUE, SerializationFeature.WRAP_EXCEPTIONS)
          .addMixIn(TimeRange.class, RangeFields.class)
          .addModule(new Jdk8Module())
          .addModule(
              new SimpleModule()
                  .addSerializer(TraceId.class, as(TraceId::hex))
                  .addSerializer(SpanId.class, as(SpanId::hex))
                  .addSerializer(Span.class, as(Span::spanId))
                  .addSerializer(MeshId.class, as(MeshId::name))
                  .addSerializer(SpanKind.class, as(SpanKind::name))
                  .addSerializer(Enum.class, as(ViewJson::lowerCase))
                  .addSerializer(Attribute.class, new ValueJson()))
          .build();

  private ViewJson() {}

  /** The annotations of {@link TimeRange}, which belongs to the store. */
  record RangeFields(
      @JsonProperty("start") @JsonFormat(shape = JsonFormat.Shape.STRING) long startEpochNanos,
      @JsonProperty("end") @JsonFormat(shape = JsonFormat.Shape.STRING) long endEpochNanos) {}

  static void write(Object value, JsonGenerator json) throws IOException {
    MAPPER.writeValue(json, value);
  }

  static void writeField(String name, Object value, JsonGenerator json) throws IOException {
    json.writeFieldName(name);
    write(value, json);
  }

  private static String lowerCase(Object constant) {
    return constant.toString().toLowerCase(Locale.ROOT);
  }

  private static <T> JsonSerializer<T> as(Function<T, ?> convert) {
    return new JsonSerializer<>() {
      @Override
      public void serialize(T value, JsonGenerator json, SerializerProvider provider)
          throws IOException {
        provider.defaultSerializeValue(convert.apply(value), json);
      }
    };
  }

  private static String nameOf(Annotated member) {
    JsonProperty property = member.getAnnotation(JsonProperty.class);
    String name = member.getName();
    if (property != null && !property.value().isEmpty()) {
      return property.value();
    } else if (member.hasAnnotation(Json.UnixNano.class)) {
      return name + "UnixNano";
    } else if (name.matches("is[A-Z].*")) {
      return Character.toLowerCase(name.charAt(2)) + name.substring(3);
    }
    return name.equals("trace") ? "traceId" : name.replaceFirst("Nanos$", "Nano");
  }

  private static final class Names extends PropertyNamingStrategy {
    @Override
    public String nameForGetterMethod(MapperConfig<?> config, AnnotatedMethod method, String name) {
      return nameOf(method);
    }
  }

  private static final class Annotations extends JacksonAnnotationIntrospector {
    @Override
    public JsonFormat.Value findFormat(Annotated member) {
      return nameOf(member).endsWith("Nano")
          ? JsonFormat.Value.forShape(JsonFormat.Shape.STRING)
          : super.findFormat(member);
    }

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated member) {
      return member.hasAnnotation(Json.OmitUnknown.class)
          ? JsonInclude.Value.empty().withValueFilter(Unknown.class)
          : super.findPropertyInclusion(member);
    }

    @Override
    public Object findSerializer(Annotated member) {
      if (member.hasAnnotation(Json.Seconds.class)) {
        return as((Long nanos) -> nanos.doubleValue() / 1e9);
      } else if (member.hasAnnotation(Json.Rounded.class)) {
        return as((Double count) -> Math.round(count));
      }
      Json.Entries names = member.getAnnotation(Json.Entries.class);
      return names == null
          ? super.findSerializer(member)
          : as(
              (Map<?, ?> map) ->
                  map.entrySet().stream().map(each -> Item.of(each, names)).toList());
    }
  }

  /** Jackson omits the values that a filter equals. */
  record Unknown() {
    @Override
    public boolean equals(Object value) {
      return "".equals(value) || Long.valueOf(SpanFields.ABSENT).equals(value);
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** An entry of a map with {@link Json.Entries}. */
  record Item(@JsonAnyGetter Map<String, Object> fields, @JsonUnwrapped Object rest) {
    static Item of(Map.Entry<?, ?> entry, Json.Entries names) {
      Map<String, Object> fields = new LinkedHashMap<>(Map.of(names.key(), entry.getKey()));
      if (!names.value().isEmpty()) {
        fields.put(names.value(), entry.getValue());
      } else if (entry.getValue() instanceof EnumMap<?, ?> values) {
        values.forEach((key, value) -> fields.put(lowerCase(key), value));
      } else {
        return new Item(fields, entry.getValue());
      }
      return new Item(fields, null);
    }
  }
}
