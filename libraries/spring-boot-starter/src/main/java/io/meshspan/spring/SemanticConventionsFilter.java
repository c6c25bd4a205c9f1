package io.meshspan.spring;

import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;
import io.micrometer.tracing.otel.bridge.OtelSpan;
import io.opentelemetry.api.trace.Span;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Applies OpenTelemetry's conventions to the spans of HTTP requests and Redis commands, just before
 * they end. Spring's own attributes are kept.
 */
final class SemanticConventionsFilter implements ObservationFilter {
  private static final Log LOG = LogFactory.getLog(SemanticConventionsFilter.class);

  @Override
  public Observation.Context map(Observation.Context context) {
    TracingContext tracing = context.get(TracingContext.class);
    if (tracing != null && tracing.getSpan() instanceof OtelSpan span && !span.isNoop()) {
      try {
        describe(context, OtelSpan.toOtel(span));
      } catch (RuntimeException e) { // such as a request that its container has recycled
        LOG.debug("A span lacks some of OpenTelemetry's attributes", e);
      }
    }
    return context;
  }

  private static void describe(Observation.Context context, Span span) {
    HttpSpan http = new HttpSpan(context, span);
    KeyValue command = context.getLowCardinalityKeyValue("db.operation");
    if (command != null) {
      context.setContextualName(command.getValue());
      RedisSpan.describe(context, command.getValue(), span);
    } else if (context instanceof ReceiverContext && http.isHttp()) {
      http.describeServer();
    } else if (context instanceof SenderContext && http.isHttp()) {
      http.describeClient();
    }
  }
}
