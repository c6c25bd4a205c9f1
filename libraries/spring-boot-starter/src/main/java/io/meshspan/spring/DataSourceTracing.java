package io.meshspan.spring;

import io.opentelemetry.instrumentation.jdbc.datasource.JdbcTelemetry;
import io.opentelemetry.instrumentation.jdbc.datasource.OpenTelemetryDataSource;
import java.util.Collection;
import java.util.Optional;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.RawTargetAccess;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.InfrastructureProxy;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Replaces a pool by a proxy of the same class, whose connections are traced.
 *
 * <p>Spring's delegating and routing data sources stay as they are where their targets can be
 * traced instead. OpenTelemetry asks a connection for its URL at once, which would make a lazy
 * connection choose its database too early.
 */
final class DataSourceTracing {
  private static final Log LOG = LogFactory.getLog(DataSourceTracing.class);
  private static final boolean HAS_SPRING_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.DelegatingDataSource",
          DataSourceTracing.class.getClassLoader());

  private final JdbcTelemetry jdbc;

  DataSourceTracing(JdbcTelemetry jdbc) {
    this.jdbc = jdbc;
  }

  /**
   * Marks the proxies. Spring binds a transaction to the wrapped object, so the proxy and the pool
   * share their transactions.
   */
  public interface TracedDataSource extends InfrastructureProxy, RawTargetAccess {
    /** Declared here, or Spring would replace the result by the proxy. */
    @Override
    Object getWrappedObject();
  }

  /** Returns the data source itself if it needs no proxy or cannot have one. Never throws. */
  DataSource trace(DataSource dataSource, String name) {
    try {
      if (isTraced(dataSource)) {
        return dataSource;
      }
      if (HAS_SPRING_JDBC && dataSource instanceof DelegatingDataSource delegating) {
        DataSource target = delegating.getTargetDataSource();
        if (target != null) {
          delegating.setTargetDataSource(trace(target, name));
        }
        return dataSource;
      }
      Optional<String> obstacle = Subclassing.obstacle(dataSource.getClass());
      obstacle.ifPresent(reason -> warn(name, reason));
      return obstacle.isPresent() ? dataSource : proxy(dataSource);
    } catch (RuntimeException | LinkageError e) {
      warn(name, e.toString());
      return dataSource;
    }
  }

  private static void warn(String name, String reason) {
    LOG.warn(
        "SQL of the DataSource '"
            + name
            + "' is not traced, since a proxy cannot replace it: "
            + reason
            + ". Wrap it with OpenTelemetry's JdbcTelemetry.");
  }

  private static boolean isTraced(DataSource dataSource) {
    if (dataSource instanceof TracedDataSource || dataSource instanceof OpenTelemetryDataSource) {
      return true;
    }
    if (HAS_SPRING_JDBC && dataSource instanceof DelegatingDataSource delegating) {
      return isTraced(delegating.getTargetDataSource());
    }
    if (HAS_SPRING_JDBC && dataSource instanceof AbstractRoutingDataSource routing) {
      Collection<DataSource> targets = routing.getResolvedDataSources().values();
      DataSource fallback = routing.getResolvedDefaultDataSource();
      return !targets.isEmpty()
          && targets.stream().allMatch(DataSourceTracing::isTraced)
          && (fallback == null || isTraced(fallback));
    }
    return false;
  }

  /** Returns the pool behind a proxy and its delegating data sources; otherwise the argument. */
  static DataSource pool(DataSource dataSource) {
    DataSource inner = dataSource;
    while (HAS_SPRING_JDBC && inner instanceof DelegatingDataSource delegating) {
      inner = delegating.getTargetDataSource();
    }
    return inner instanceof TracedDataSource proxy
        ? (DataSource) proxy.getWrappedObject()
        : dataSource;
  }

  private DataSource proxy(DataSource original) {
    ProxyFactory proxy = new ProxyFactory(original);
    proxy.setProxyTargetClass(true);
    proxy.addInterface(TracedDataSource.class);
    proxy.addAdvice(new Interceptor(original));
    return (DataSource) proxy.getProxy(classLoader(original.getClass()));
  }

  /** A pool that a servlet container provides cannot see the application's classes. */
  private static ClassLoader classLoader(Class<?> pool) {
    return ClassUtils.isVisible(TracedDataSource.class, pool.getClassLoader())
        ? pool.getClassLoader()
        : TracedDataSource.class.getClassLoader();
  }

  private final class Interceptor implements MethodInterceptor {
    private final DataSource original;
    private final DataSource traced;
    private final boolean isRouting;

    Interceptor(DataSource original) {
      this.original = original;
      traced = jdbc.wrap(original);
      isRouting = HAS_SPRING_JDBC && original instanceof AbstractRoutingDataSource;
    }

    @Override
    public Object invoke(MethodInvocation call) throws Throwable {
      Class<?>[] types = call.getMethod().getParameterTypes();
      String method = call.getMethod().getName();
      if (method.equals("getWrappedObject") && types.length == 0) {
        return original;
      }
      if (method.equals("getConnection") && types.length == 0) {
        return traced().getConnection();
      }
      if (method.equals("getConnection")
          && types.length == 2
          && types[0] == String.class
          && types[1] == String.class) {
        Object[] login = call.getArguments();
        return traced().getConnection((String) login[0], (String) login[1]);
      }
      return call.proceed();
    }

    /** A wrapper remembers the database of its first connection. */
    private DataSource traced() {
      return isRouting ? jdbc.wrap(original) : traced;
    }
  }
}
