package io.meshspan.sdk.redaction;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.Optional;

/**
 * Redacts sensitive attributes, and enforces strict privacy, as configured; see {@code
 * docs/applications/redaction.md} and {@code docs/operate/privacy.md}. Use one instance per
 * process, so that equal values have equal hashes. Immutable and thread-safe.
 */
public final class Redaction {
  private final Optional<Redactor> redactor;

  private Redaction(Optional<Redactor> redactor) {
    this.redactor = redactor;
  }

  /**
   * Reads the settings.
   *
   * @throws ConfigurationException if one is invalid
   */
  public static Redaction of(ConfigProperties settings) {
    return new Redaction(RedactionSettings.redactor(settings));
  }

  /**
   * Enforces strict privacy on the attributes of a resource or of a span that passes no SDK. It
   * loads no cryptography, so each name that would be hashed becomes {@code redacted}.
   */
  public static Attributes strictWithoutKey(Attributes attributes) {
    return WithoutKey.FILTER.applyAsToResource(attributes);
  }

  /** Loads the registry on first use. */
  private static final class WithoutKey {
    static final StrictFilter FILTER = new StrictFilter(RedactedValue.NOTHING);
  }

  /** Redacts the attributes of a resource. */
  public Resource redacted(Resource resource) {
    return redactor.map(it -> it.redacted(resource)).orElse(resource);
  }

  /** Returns a processor that redacts ended spans before {@code next}, and is shut down with it. */
  public SpanProcessor before(SpanProcessor next) {
    return redactor.<SpanProcessor>map(it -> new Redacting(it, next)).orElse(next);
  }

  private record Redacting(Redactor redactor, SpanProcessor next) implements SpanProcessor {
    @Override
    public boolean isStartRequired() {
      return next.isStartRequired();
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
      next.onStart(parent, span);
    }

    @Override
    public boolean isEndRequired() {
      return next.isEndRequired();
    }

    @Override
    public void onEnd(ReadableSpan span) {
      next.onEnd(new RedactedSpan(span, redactor));
    }

    @Override
    public CompletableResultCode forceFlush() {
      return next.forceFlush();
    }

    @Override
    public CompletableResultCode shutdown() {
      return next.shutdown();
    }
  }
}
