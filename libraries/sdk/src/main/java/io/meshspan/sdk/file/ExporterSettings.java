package io.meshspan.sdk.file;

import io.opentelemetry.api.incubator.config.DeclarativeConfigProperties;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/**
 * Properties for an exporter that is nested in another component. OpenTelemetry's exporters also
 * read properties of the whole file, which only the outermost component receives.
 */
final class ExporterSettings {
  private ExporterSettings() {}

  /** Adds the outermost component's access to the whole file to an exporter's own properties. */
  static DeclarativeConfigProperties of(
      DeclarativeConfigProperties own, DeclarativeConfigProperties outermost) {
    return (DeclarativeConfigProperties)
        Proxy.newProxyInstance(
            ExporterSettings.class.getClassLoader(),
            outermost.getClass().getInterfaces(),
            (proxy, method, arguments) -> {
              // The extended interface has no name here, since older agents lack it.
              boolean isOwn =
                  method.getDeclaringClass().isAssignableFrom(DeclarativeConfigProperties.class);
              try {
                return method.invoke(isOwn ? own : outermost, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
