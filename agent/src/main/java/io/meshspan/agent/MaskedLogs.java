package io.meshspan.agent;

import io.meshspan.log.text.Secrets;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.common.KeyValue;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.logs.LogRecordProcessor;
import io.opentelemetry.sdk.logs.ReadWriteLogRecord;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.data.Body;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.logging.Logger;

/**
 * Masks the secrets in a log record's body and attributes when a processor reads it for export,
 * which a batch processor does on its own thread. Proxies fit each version of OpenTelemetry.
 */
record MaskedLogs(LogRecordProcessor next) implements LogRecordProcessor {
  static LogRecordProcessor before(LogRecordProcessor next, ConfigProperties settings) {
    boolean isKept = "keep".equalsIgnoreCase(settings.getString(Settings.REDACTION.property()));
    return isKept ? next : new MaskedLogs(next);
  }

  /** No customizer sees the processors of a configuration file. */
  static void addTo(SdkLoggerProvider provider, ConfigProperties settings) {
    try {
      Object state = field(provider, "sharedState").get(provider);
      Field processor = field(state, "logRecordProcessor");
      processor.set(state, before((LogRecordProcessor) processor.get(state), settings));
    } catch (ReflectiveOperationException | RuntimeException e) {
      Logger.getLogger("io.meshspan.agent").warning("Log records are not masked: " + e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @Override
  public void onEmit(Context context, ReadWriteLogRecord log) {
    InvocationHandler handler =
        (self, method, arguments) ->
            method.getName().equals("toLogRecordData")
                ? masked(log.toLogRecordData())
                : method.invoke(log, arguments);
    next.onEmit(context, proxy(ReadWriteLogRecord.class, handler));
  }

  @SuppressWarnings({"unchecked", "deprecation"}) // values keep their types; old exporters use Body
  private static LogRecordData masked(LogRecordData data) {
    Object body = masked("", data.getBodyValue());
    AttributesBuilder attributes = data.getAttributes().toBuilder();
    data.getAttributes()
        .forEach(
            (key, value) ->
                attributes.put((AttributeKey<Object>) key, masked(key.getKey(), value)));
    return proxy(
        LogRecordData.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "getBodyValue" -> body;
              case "getAttributes" -> attributes.build();
              case "getBody" -> Body.string(body == null ? "" : ((Value<?>) body).asString());
              default -> method.invoke(data, arguments);
            });
  }

  private static Object masked(String key, Object value) {
    if (value instanceof String text) {
      return Secrets.mask(key, text);
    } else if (value instanceof List<?> list) {
      return list.stream().map(each -> masked(key, each)).toList();
    } else if (value instanceof KeyValue entry) {
      return KeyValue.of(entry.getKey(), (Value<?>) masked(entry.getKey(), entry.getValue()));
    } else if (value instanceof Value<?> wrapped) {
      Object inner = masked(key, wrapped.getValue());
      return switch (wrapped.getType()) {
        case STRING -> Value.of((String) inner);
        case ARRAY -> Value.of(((List<?>) inner).toArray(new Value<?>[0]));
        case KEY_VALUE_LIST -> Value.of(((List<?>) inner).toArray(new KeyValue[0]));
        default -> wrapped;
      };
    }
    return value;
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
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
