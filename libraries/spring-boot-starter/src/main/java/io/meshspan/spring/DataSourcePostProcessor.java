package io.meshspan.spring;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.instrumentation.jdbc.datasource.JdbcTelemetry;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.util.ClassUtils;

/** Traces the statements of {@link DataSource} beans. */
final class DataSourcePostProcessor implements SmartInstantiationAwareBeanPostProcessor {
  private static final Log LOG = LogFactory.getLog(DataSourcePostProcessor.class);
  private static final boolean HAS_POOL_METADATA =
      ClassUtils.isPresent(
          "org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider",
          DataSourcePostProcessor.class.getClassLoader());

  private final DataSourceTracing tracing; // null if SQL is not traced

  /** Beans in a circular reference, which were traced before their initialization. */
  private final Set<String> tracedEarly = ConcurrentHashMap.newKeySet();

  DataSourcePostProcessor(OpenTelemetry openTelemetry, boolean isTracing) {
    tracing = isTracing ? tracing(openTelemetry) : null;
  }

  private static DataSourceTracing tracing(OpenTelemetry openTelemetry) {
    try {
      return new DataSourceTracing(
          JdbcTelemetry.builder(openTelemetry).setDataSourceInstrumenterEnabled(false).build());
    } catch (LinkageError e) {
      LOG.warn(
          "SQL is not traced: opentelemetry-jdbc is incompatible with OpenTelemetry's version", e);
      return null;
    }
  }

  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    tracedEarly.add(name);
    return process(bean, name);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return tracedEarly.remove(name) ? bean : process(bean, name);
  }

  private Object process(Object bean, String name) {
    if (tracing == null || ScopedProxyUtils.isScopedTarget(name)) {
      return bean;
    }
    if (bean instanceof DataSource dataSource) {
      return tracing.trace(dataSource, name);
    }
    return HAS_POOL_METADATA ? PoolMetadata.withoutProxies(bean) : bean;
  }

  /** Spring Boot's pool metrics read a private field of the pool, which is empty in a proxy. */
  private static final class PoolMetadata {
    /** Replaces only lambdas, such as Spring Boot's providers, whose class nobody can name. */
    static Object withoutProxies(Object bean) {
      return bean instanceof DataSourcePoolMetadataProvider provider
              && ClassUtils.isLambdaClass(bean.getClass())
          ? (DataSourcePoolMetadataProvider)
              dataSource -> provider.getDataSourcePoolMetadata(DataSourceTracing.pool(dataSource))
          : bean;
    }
  }
}
