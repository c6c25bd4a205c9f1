package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import org.junit.jupiter.api.Test;

final class JsonRpcUrlsTest {
  @Test
  void anHttpSpanGetsTheMaskedHostOfItsRequest() {
    Tracer tracer = SdkTracerProvider.builder().addSpanProcessor(new JsonRpcUrls()).build().get("");
    Span request =
        tracer
            .spanBuilder("eth_call")
            .setSpanKind(SpanKind.CLIENT)
            .setAttribute("rpc.system.name", "jsonrpc")
            .setAttribute("server.address", "REDACTED.node.invalid")
            .startSpan();

    Span http =
        tracer
            .spanBuilder("POST")
            .setSpanKind(SpanKind.CLIENT)
            .setParent(Context.root().with(request))
            .setAttribute("server.address", "key.node.invalid")
            .setAttribute("url.full", "https://key.node.invalid:8545/v3/key")
            .startSpan();

    assertThat(((ReadableSpan) http).getAttributes().asMap().values())
        .containsExactlyInAnyOrder("REDACTED.node.invalid", "https://REDACTED.node.invalid:8545");
  }
}
