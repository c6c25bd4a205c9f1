package io.meshspan.spring;

import io.meshspan.api.Meshspan;
import io.meshspan.sdk.MeshspanSdk;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/**
 * Provides an {@code OpenTelemetry} and a {@code Meshspan} bean, before Spring Boot creates its own
 * OpenTelemetry.
 */
@AutoConfiguration(
    beforeName = {
      // Spring Boot 4
      "org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration",
      "org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration",
      // Spring Boot 3
      "org.springframework.boot.actuate.autoconfigure.opentelemetry.OpenTelemetryAutoConfiguration",
      "org.springframework.boot.actuate.autoconfigure.tracing.OpenTelemetryTracingAutoConfiguration",
      // OpenTelemetry's starter
      "io.opentelemetry.instrumentation.spring.autoconfigure.OpenTelemetryAutoConfiguration"
    })
public class MeshspanAutoConfiguration {
  private static final Log LOG = LogFactory.getLog(MeshspanAutoConfiguration.class);

  /** The typed API for the application's OpenTelemetry. */
  @Bean
  @ConditionalOnMissingBean
  Meshspan meshspan(OpenTelemetry openTelemetry, ObjectProvider<MeshspanSdk> sdk) {
    if (sdk.getIfAvailable() == null && !JavaAgent.isTracing()) {
      LOG.info(
          "Spans go to the application's own OpenTelemetry bean. Meshspan's SDK is not started, and"
              + " its settings have no effect.");
    }
    return Meshspan.of(openTelemetry);
  }

  /** Not with an agent, whose extension does this. */
  @Bean
  @Conditional(JavaAgent.Absent.class)
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static TracedMethodPostProcessor meshspanTracedMethodPostProcessor(
      ObjectProvider<Meshspan> meshspan) {
    return new TracedMethodPostProcessor(meshspan);
  }

  /** If the application is not traced otherwise. */
  @Configuration(proxyBeanMethods = false)
  @Conditional(JavaAgent.Absent.class)
  @ConditionalOnMissingBean(OpenTelemetry.class)
  static class OwnSdk {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static MeshspanSdk meshspanSdk(Environment environment) {
      return SdkFactory.start(environment);
    }

    /** Closed by the SDK's bean. */
    @Bean(destroyMethod = "")
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static OpenTelemetry openTelemetry(MeshspanSdk sdk) {
      return sdk.isTracing()
          ? new SanitizingOpenTelemetry(sdk.openTelemetry())
          : sdk.openTelemetry();
    }
  }

  /**
   * With OpenTelemetry's Java agent. A tracer of Spring's would record each request a second time.
   */
  @Configuration(proxyBeanMethods = false)
  @Conditional(JavaAgent.Present.class)
  @ConditionalOnMissingBean(OpenTelemetry.class)
  static class BesideAgent {
    @Bean(destroyMethod = "")
    static OpenTelemetry openTelemetry() {
      LOG.info(
          "OpenTelemetry's Java agent traces this application. Meshspan's SDK is not started, and"
              + " typed spans go to the agent.");
      return GlobalOpenTelemetry.get();
    }

    @Bean
    @ConditionalOnMissingBean
    static Tracer tracer() {
      return Tracer.NOOP;
    }

    @Bean
    @ConditionalOnMissingBean
    static Propagator propagator() {
      return Propagator.NOOP;
    }
  }
}
