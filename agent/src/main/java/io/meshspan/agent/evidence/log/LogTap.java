package io.meshspan.agent.evidence.log;

import io.meshspan.api.runtime.MessageLevel;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.logging.LogRecord;

/**
 * A method at which a logging library passes on an event, or reports its own failure.
 *
 * @param reader takes the arguments of a tap's listener; returns null if the event does not count
 */
record LogTap(
    String library,
    String className,
    String method,
    String parameters,
    BiFunction<Object, Object, LogEvent> reader) {
  private static final String STRING = "(Ljava/lang/String;";
  private static final String LOG4J = "org.apache.logging.log4j.";
  private static final String LOG4J_LEVEL = "Lorg/apache/logging/log4j/Level;";
  private static final String LOG_MESSAGE =
      STRING + LOG4J_LEVEL + "Lorg/apache/logging/log4j/Marker;Lorg/apache/logging/log4j/message/";
  private static final String LOG =
      "(" + LOG4J_LEVEL + "Lorg/apache/logging/log4j/Marker;Ljava/lang/String;Ljava/lang/Stack";

  /** Not a constant: OpenTelemetry's agent replaces this class's name in its extensions. */
  private static final String JUL_LOGGER = "java.util.logging.".concat("Logger");

  private static final Getter NAME = new Getter("getName");
  private static final Getter LEVEL = new Getter("getLevel");
  private static final Getter INT_LEVEL = new Getter("intLevel");
  private static final Getter TO_INT = new Getter("toInt");
  private static final Getter MESSAGE = new Getter("getMessage");
  private static final Getter FORMAT = new Getter("getFormat");
  private static final Getter PARAMETERS = new Getter("getParameters");
  private static final Getter ARGUMENTS = new Getter("getArgumentArray");
  private static final Getter THROWABLE = new Getter("getThrowable");
  private static final Getter PROXY = new Getter("getThrowableProxy");
  private static final Getter INFORMATION = new Getter("getThrowableInformation");
  private static final Getter PARENT = new Getter("getParent");
  private static final Map<MessageLevel, Getter> IS_ENABLED =
      Map.of(
          MessageLevel.INFO,
          new Getter("isInfoEnabled"),
          MessageLevel.WARN,
          new Getter("isWarnEnabled"),
          MessageLevel.ERROR,
          new Getter("isErrorEnabled"));

  static final List<LogTap> EVENTS =
      List.of(
          new LogTap("log4j2", LOG4J + "core.Logger", "log", LOG, LogTap::log4j2),
          new LogTap("log4j2", LOG4J + "core.Logger", "logMessage", LOG_MESSAGE, LogTap::log4j2),
          new LogTap("log4j2", LOG4J + "core.async.AsyncLogger", "log", LOG, LogTap::log4j2),
          new LogTap(
              "log4j2",
              LOG4J + "core.async.AsyncLogger",
              "logMessage",
              LOG_MESSAGE,
              LogTap::log4j2),
          new LogTap(
              "logback", "ch.qos.logback.classic.Logger", "callAppenders", "(", LogTap::logback),
          new LogTap("log4j1", "org.apache.log4j.Category", "callAppenders", "(", LogTap::log4j1),
          new LogTap("jul", JUL_LOGGER, "log", "(Ljava/util/logging/LogRecord;)", LogTap::jul),
          new LogTap("jboss", "org.jboss.logmanager.Logger", "logRaw", "(Lorg/", LogTap::jul),
          new LogTap("slf4j-simple", "org.slf4j.impl.SimpleLogger", "log", "(I", LogTap::simple1),
          new LogTap(
              "slf4j-simple",
              "org.slf4j.simple.SimpleLogger",
              "handleNormalizedLoggingCall",
              "(",
              LogTap::simple2));

  static final List<LogTap> FAILURES =
      List.of(
          new LogTap(
              "log4j2", LOG4J + "core.appender.DefaultErrorHandler", "error", "(", LogTap::failure),
          new LogTap(
              "log4j2", LOG4J + "status.StatusLogger", "logMessage", LOG_MESSAGE, LogTap::log4j2),
          new LogTap(
              "logback",
              "ch.qos.logback.core.BasicStatusManager",
              "add",
              "(Lch/qos/logback/core/status/Status;)",
              LogTap::logbackStatus),
          new LogTap(
              "log4j1",
              "org.apache.log4j.helpers.OnlyOnceErrorHandler",
              "error",
              STRING + "Ljava/lang/Exception;IL",
              LogTap::failure),
          new LogTap("log4j1", "org.apache.log4j.helpers.LogLog", "error", "(", LogTap::failure),
          new LogTap("jul", "java.util.logging.Handler", "reportError", "(", LogTap::failure));

  private static LogEvent log4j2(Object logger, Object arguments) {
    Object[] all = (Object[]) arguments;
    MessageLevel level = level(-(int) INT_LEVEL.of(all[all.length == 5 ? 1 : 0]), -400, 100);
    Object message = all[all.length - 2];
    if (level == null || message == null) {
      return null;
    }
    if (!FORMAT.isImplementedIn(LOG4J, message) || !PARAMETERS.isImplementedIn(LOG4J, message)) {
      return LogEvent.of(level, NAME.of(logger), null, null, all[all.length - 1]);
    }
    // The format of an ObjectMessage is its object's toString().
    Object format = message.getClass().getName().contains("Object") ? "{}" : FORMAT.of(message);
    return LogEvent.of(level, NAME.of(logger), format, PARAMETERS.of(message), all[all.length - 1]);
  }

  private static LogEvent logback(Object logger, Object event) {
    MessageLevel level = level((int) TO_INT.of(LEVEL.of(event)), 20_000, 10_000);
    if (level == null) {
      return null;
    }
    Object thrown = THROWABLE.of(PROXY.of(event));
    return LogEvent.of(level, NAME.of(logger), MESSAGE.of(event), ARGUMENTS.of(event), thrown);
  }

  private static LogEvent log4j1(Object logger, Object event) {
    MessageLevel level = level((int) TO_INT.of(LEVEL.of(event)), 20_000, 10_000);
    if (level == null) {
      return null;
    }
    Object thrown = THROWABLE.of(INFORMATION.of(event));
    return LogEvent.of(level, NAME.of(logger), MESSAGE.of(event), null, thrown);
  }

  private static LogEvent jul(Object logger, Object argument) {
    LogRecord event = (LogRecord) argument;
    MessageLevel level = level(event.getLevel().intValue(), 800, 100);
    if (level == null || event.getLevel().intValue() < julThreshold(logger)) {
      return null;
    }
    return LogEvent.of(
        level, NAME.of(logger), event.getMessage(), event.getParameters(), event.getThrown());
  }

  private static int julThreshold(Object logger) {
    if (LEVEL.of(logger) instanceof java.util.logging.Level level) {
      return level.intValue();
    }
    return logger == null ? 0 : julThreshold(PARENT.of(logger));
  }

  private static LogEvent simple1(Object logger, Object arguments) {
    Object[] all = (Object[]) arguments;
    MessageLevel level = level((int) all[0], 20, 10);
    boolean isEnabled = level != null && (boolean) IS_ENABLED.get(level).of(logger);
    return isEnabled ? LogEvent.of(level, NAME.of(logger), all[1], null, all[2]) : null;
  }

  private static LogEvent simple2(Object logger, Object arguments) {
    Object[] all = (Object[]) arguments;
    MessageLevel level = level((int) TO_INT.of(all[0]), 20, 10);
    return level == null ? null : LogEvent.of(level, NAME.of(logger), all[2], all[3], all[4]);
  }

  private static LogEvent logbackStatus(Object manager, Object status) {
    MessageLevel level = level((int) LEVEL.of(status), 0, 1);
    return LogEvent.of(level, "", MESSAGE.of(status), null, THROWABLE.of(status));
  }

  private static LogEvent failure(Object handler, Object arguments) {
    Object[] all = arguments instanceof Object[] several ? several : new Object[] {arguments};
    return LogEvent.of(MessageLevel.ERROR, "", all[0], all, null);
  }

  /** Each library numbers INFO, WARN and ERROR in equal steps. Null below INFO. */
  private static MessageLevel level(int value, int info, int step) {
    if (value < info + step) {
      return value < info ? null : MessageLevel.INFO;
    }
    return value < info + 2 * step ? MessageLevel.WARN : MessageLevel.ERROR;
  }
}
