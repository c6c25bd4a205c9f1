package io.meshspan.sdk.redaction;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Span data without the free text that a trace state and a scope can have. Immutable. */
final class StrictSpanData extends DelegatingSpanData {
  private static final String SAMPLING = "ot";
  private static final Pattern THRESHOLD_OR_RANDOMNESS = Pattern.compile("(th|rv):[0-9a-f]{1,14}");

  private final SpanContext context;
  private final InstrumentationScopeInfo scope;

  StrictSpanData(SpanData span) {
    super(span);
    context = withoutVendorState(span.getSpanContext());
    InstrumentationScopeInfo given = span.getInstrumentationScopeInfo();
    String version = Objects.toString(given.getVersion(), "");
    scope =
        InstrumentationScopeInfo.builder(
                StrictValues.isCode(given.getName()) ? given.getName() : "")
            .setVersion(StrictValues.isCode(version) ? version : "")
            .build();
  }

  /** Callers write the trace state. The backend needs only the sampling rate in it. */
  static SpanContext withoutVendorState(SpanContext context) {
    if (context.getTraceState().isEmpty()) {
      return context;
    }
    String sampling =
        Stream.of(Objects.toString(context.getTraceState().get(SAMPLING), "").split(";", -1))
            .filter(THRESHOLD_OR_RANDOMNESS.asMatchPredicate())
            .collect(Collectors.joining(";"));
    TraceState state =
        sampling.isEmpty()
            ? TraceState.getDefault()
            : TraceState.builder().put(SAMPLING, sampling).build();
    return context.isRemote()
        ? SpanContext.createFromRemoteParent(
            context.getTraceId(), context.getSpanId(), context.getTraceFlags(), state)
        : SpanContext.create(
            context.getTraceId(), context.getSpanId(), context.getTraceFlags(), state);
  }

  @Override
  public SpanContext getSpanContext() {
    return context;
  }

  @Override
  public SpanContext getParentSpanContext() {
    return withoutVendorState(super.getParentSpanContext());
  }

  @Override
  public InstrumentationScopeInfo getInstrumentationScopeInfo() {
    return scope;
  }
}
