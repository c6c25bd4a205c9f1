package io.meshspan.spring;

import io.meshspan.api.Meshspan;
import io.meshspan.sdk.MeshspanSdk;
import io.micrometer.tracing.Tracer;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.Context;
import io.opentelemetry.instrumentation.jdbc.datasource.JdbcTelemetry;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskDecorator;
import org.springframework.kafka.core.KafkaTemplate;
import reactor.core.publisher.Hooks;

/** Configures Spring for traces that Meshspan's SDK records. */
@AutoConfiguration(
    after = MeshspanAutoConfiguration.class,
    afterName = { // create the tracer
      "org.springframework.boot.micrometer.tracing.autoconfigure.MicrometerTracingAutoConfiguration",
      "org.springframework.boot.actuate.autoconfigure.tracing.MicrometerTracingAutoConfiguration"
    })
@ConditionalOnBean(MeshspanSdk.class)
public class SpringTracingAutoConfiguration {
  /**
   * Propagates the context to {@code @Async} methods and other tasks on Spring Boot's executors.
   */
  @Bean
  @Fallback
  static TaskDecorator meshspanTaskDecorator() {
    return task -> Context.current().wrap(task);
  }

  @Bean
  @ConditionalOnClass(name = "io.micrometer.tracing.otel.bridge.OtelSpan")
  static SemanticConventionsFilter meshspanSemanticConventionsFilter() {
    return new SemanticConventionsFilter();
  }

  /** Before Spring Boot's own handlers, which start at 1000. */
  @Bean
  @ConditionalOnBean(Tracer.class)
  @Order(0)
  static UntracedRequestHandler meshspanUntracedRequestHandler(
      Tracer tracer, ObjectProvider<ActuatorRequests> requests) {
    ActuatorRequests actuator = requests.getIfAvailable();
    return new UntracedRequestHandler(
        tracer, context -> actuator != null && actuator.contains(context));
  }

  /** In a servlet container. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class Servlet {
    @Bean
    static ServletRouteHandler meshspanServletRouteHandler() {
      return new ServletRouteHandler();
    }
  }

  /** With Actuator. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
  static class Actuator {
    @Bean
    static ActuatorRequests meshspanActuatorRequests(
        ObjectProvider<PathMappedEndpoints> endpoints, Environment environment) {
      return new ActuatorRequests(endpoints, environment);
    }

    @Bean
    @ConditionalOnAvailableEndpoint
    static MeshspanEndpoint meshspanEndpoint(MeshspanSdk sdk, Meshspan meshspan) {
      return new MeshspanEndpoint(sdk, meshspan);
    }
  }

  /**
   * Makes the request's span current in the operators of a WebFlux application, unless it sets
   * Spring Boot's property for this. Reactor also resets other thread locals in operators, such as
   * Spring Security's, so servlet applications keep Spring Boot's default.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Hooks.class)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  @Lazy(false)
  static class Reactor {
    Reactor(MeshspanSdk sdk, Environment environment) {
      if (sdk.isTracing() && !environment.containsProperty("spring.reactor.context-propagation")) {
        Hooks.enableAutomaticContextPropagation();
      }
    }
  }

  /** With Spring for Apache Kafka. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(KafkaTemplate.class)
  static class Kafka {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static KafkaTracing meshspanKafkaTracing(
        BeanFactory beans, Environment environment, MeshspanSdk sdk) {
      return new KafkaTracing(beans, environment, sdk.isTracing());
    }
  }

  /** SQL, unless the application excludes OpenTelemetry's instrumentation. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({JdbcTelemetry.class, DataSource.class})
  @ConditionalOnProperty(name = "otel.instrumentation.jdbc.enabled", matchIfMissing = true)
  static class Sql {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static DataSourcePostProcessor meshspanDataSourcePostProcessor(
        OpenTelemetry openTelemetry, MeshspanSdk sdk) {
      return new DataSourcePostProcessor(openTelemetry, sdk.isTracing());
    }
  }
}
