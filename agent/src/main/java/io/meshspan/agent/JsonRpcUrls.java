package io.meshspan.agent;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts the URL of an HTTP call to its origin, if the call carries a JSON-RPC request. The path says
 * nothing about such a request, and hosted services put the API key there. A key in the host is
 * masked as in the request's span.
 */
final class JsonRpcUrls implements SpanProcessor {
  private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("rpc.system.name");
  private static final AttributeKey<String> URL = AttributeKey.stringKey("url.full");
  private static final AttributeKey<String> HOST = AttributeKey.stringKey("server.address");
  private static final Pattern ORIGIN = Pattern.compile("\\w+://[^/?#]*");

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {
    if (span.getKind() == SpanKind.CLIENT
        && Span.fromContext(parent) instanceof ReadableSpan request
        && request.getKind() == SpanKind.CLIENT
        && "jsonrpc".equals(request.getAttribute(SYSTEM))) {
      Matcher origin = ORIGIN.matcher(String.valueOf(span.getAttribute(URL)));
      if (origin.lookingAt()) {
        span.setAttribute(URL, origin.group());
      }
      maskHost(span, request.getAttribute(HOST));
    }
  }

  private static void maskHost(ReadWriteSpan span, String masked) {
    if (masked == null || !masked.contains("REDACTED")) {
      return;
    }
    span.setAttribute(HOST, masked);
    String url = span.getAttribute(URL);
    if (url != null) {
      String authority = Matcher.quoteReplacement("//" + masked);
      span.setAttribute(URL, url.replaceFirst("//(.*@)?[^:]*", authority));
    }
  }

  @Override
  public boolean isStartRequired() {
    return true;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    // Not required.
  }

  @Override
  public boolean isEndRequired() {
    return false;
  }
}
