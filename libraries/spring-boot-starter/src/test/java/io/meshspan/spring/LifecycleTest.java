package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.spring.ReceivedSpans.Received;
import io.opentelemetry.api.OpenTelemetry;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Which ends of an application are announced as graceful. */
final class LifecycleTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());

  @ImportAutoConfiguration(MeshspanAutoConfiguration.class)
  static class Application {
    @Bean
    ApplicationRunner migration(OpenTelemetry openTelemetry, Environment environment) {
      openTelemetry.getTracer("test").spanBuilder("migrate").startSpan().end();
      failIn("bean", environment);
      return arguments -> failIn("runner", environment);
    }

    private static void failIn(String step, Environment environment) {
      if (step.equals(environment.getProperty("fails"))) {
        throw new IllegalStateException("no database");
      }
    }
  }

  @AfterEach
  void stop() {
    System.clearProperty("meshspan.node.lifecycle");
    backend.close();
  }

  private ConfigurableApplicationContext run(String failingStep) {
    System.setProperty("meshspan.node.lifecycle", "auto"); // the build turns it off
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(
            "--fails=" + failingStep,
            "--spring.application.name=shop",
            "--otel.exporter.otlp.endpoint=http://127.0.0.1:" + backend.otlpHttpPort());
  }

  private Stream<String> spanNames() {
    return new ReceivedSpans(backend).of("shop").stream().map(Received::name);
  }

  @Test
  void closingTheContextIsGraceful() {
    run("none").close();

    assertThat(spanNames()).contains("mesh.node_start", "mesh.node_stop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bean", "runner"})
  void aFailedStartIsNotGraceful(String step) {
    assertThatThrownBy(() -> run(step)).hasStackTraceContaining("no database");

    assertThat(spanNames()).contains("mesh.node_start").doesNotContain("mesh.node_stop");
  }
}
