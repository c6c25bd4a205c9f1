package io.meshspan.backend.receive.ingest;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Status;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The tags of a Zipkin or Jaeger span. OpenTelemetry's exporters write status and scope as tags;
 * the {@code take} methods convert them and remove the tags.
 *
 * <p>Source: OpenTelemetry specification, "Mapping to non-OTLP formats".
 */
public final class SpanTags {
  private static final long NANOS_PER_MICRO = 1_000;

  private final List<Attribute> tags;

  /**
   * @param tags a mutable list
   */
  public SpanTags(List<Attribute> tags) {
    this.tags = tags;
  }

  /** Removes the first tag with this key. */
  public Optional<String> take(String key) {
    return take(key, value -> Optional.of(value.text()));
  }

  /** Removes the first tag with this key whose value can be converted. Others stay tags. */
  public <T> Optional<T> take(String key, Function<AttributeValue, Optional<T>> conversion) {
    for (int i = 0; i < tags.size(); i++) {
      if (tags.get(i).key().equals(key)) {
        Optional<T> converted = conversion.apply(tags.get(i).value());
        if (converted.isPresent()) {
          tags.remove(i);
          return converted;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Removes the tags of the status.
   *
   * @param error the value of the {@code error} tag, empty for a span without error
   */
  public Status takeStatus(Optional<String> error) {
    Status.Code code = take("otel.status_code", SpanTags::statusCode).orElse(Status.Code.UNSET);
    String message =
        take("otel.status_description")
            .filter(text -> !text.isEmpty())
            .or(() -> error.filter(text -> !text.equalsIgnoreCase("true")))
            .orElse("");
    Status status = new Status(error.isPresent() ? Status.Code.ERROR : code, message);
    return status.equals(Status.UNSET) ? Status.UNSET : status;
  }

  private static Optional<Status.Code> statusCode(AttributeValue value) {
    return switch (value.text().toUpperCase(Locale.ROOT)) {
      case "UNSET", "STATUS_CODE_UNSET" -> Optional.of(Status.Code.UNSET);
      case "OK", "STATUS_CODE_OK" -> Optional.of(Status.Code.OK);
      case "ERROR", "STATUS_CODE_ERROR" -> Optional.of(Status.Code.ERROR);
      default -> Optional.empty();
    };
  }

  public Scope takeScope() {
    // Some exporters add the former names too.
    Optional<String> library = take("otel.library.name");
    Optional<String> libraryVersion = take("otel.library.version");
    return new Scope(
        take("otel.scope.name").or(() -> library).orElse(""),
        take("otel.scope.version").or(() -> libraryVersion).orElse(""),
        List.of());
  }

  /** Converts microseconds since 1970. */
  public static long nanos(long micros) throws RejectedSpanException {
    if (micros < 0 || micros > Long.MAX_VALUE / NANOS_PER_MICRO) {
      throw new RejectedSpanException(RejectReason.FAR_TIME);
    }
    return micros * NANOS_PER_MICRO;
  }
}
