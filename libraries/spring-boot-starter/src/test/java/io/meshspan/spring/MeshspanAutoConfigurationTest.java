package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.Meshspan;
import io.meshspan.api.annotation.SpanAttribute;
import io.meshspan.api.annotation.Traced;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.sdk.FlushResult;
import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.sdk.TracingStatus;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration;
import org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import reactor.core.publisher.Hooks;

class MeshspanAutoConfigurationTest {
  private static final Backend BACKEND = Backend.start(BackendConfig.onFreePorts());

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withPropertyValues(
              "spring.application.name=shop",
              "otel.exporter.otlp.endpoint=http://127.0.0.1:" + BACKEND.otlpHttpPort())
          .withConfiguration(
              AutoConfigurations.of(
                  MeshspanAutoConfiguration.class,
                  SpringTracingAutoConfiguration.class,
                  OpenTelemetrySdkAutoConfiguration.class,
                  OpenTelemetryTracingAutoConfiguration.class));

  @AfterAll
  static void stopBackend() {
    BACKEND.close();
  }

  private static void tracesAnElection(ApplicationContext context) {
    MeshspanSdk sdk = context.getBean(MeshspanSdk.class);
    assertThat(sdk.status().state()).isEqualTo(TracingStatus.State.EXPORTING);
    context.getBean(Meshspan.class).raft().leaderElection(7, "node-1").close();
    assertThat(sdk.flush(Duration.ofSeconds(30))).isEqualTo(new FlushResult.Complete());
    assertThat(sdk.delivered().exported()).isEqualTo(1);
  }

  @Test
  void observationsAndTypedSpansShareOneSdk() {
    application.run(
        context -> {
          assertThat(context)
              .hasSingleBean(OpenTelemetry.class)
              .hasSingleBean(Meshspan.class)
              .hasSingleBean(OtelTracer.class);
          tracesAnElection(context);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "versioned, spring.application.version=1.4.0, 1.4.0",
    "overridden, otel.resource.attributes.service.version=2.0.0, 2.0.0"
  })
  @Tag("slow")
  void theApplicationsVersionIsTheServicesUnlessOneIsSet(
      String service, String property, String version) {
    application
        .withPropertyValues(
            "spring.application.name=" + service, "spring.application.version=1.4.0", property)
        .run(
            context -> {
              tracesAnElection(context);
              assertThat(new ReceivedSpans(BACKEND).of(service))
                  .singleElement()
                  .satisfies(
                      span ->
                          assertThat(span.resource()).containsEntry("service.version", version));
            });
  }

  @Test
  void theSdksServiceNameOverridesSprings() {
    application
        .withPropertyValues(
            "otel.service.name=warehouse", "otel.resource.attributes.deployment.zone.name=west")
        .run(
            context -> {
              tracesAnElection(context);
              assertThat(new ReceivedSpans(BACKEND).of("warehouse"))
                  .singleElement()
                  .satisfies(
                      span ->
                          assertThat(span.resource())
                              .containsEntry("deployment.zone.name", "west"));
            });
  }

  @Test
  void theSdkIsClosedWithItsContext() {
    application.run(
        first -> {
          tracesAnElection(first);
          application.run(MeshspanAutoConfigurationTest::tracesAnElection); // while both are open
        });
    application.run(
        third -> {
          tracesAnElection(third);
          Meshspan.global().raft().leaderElection(8, "node-1").close();
          MeshspanSdk sdk = third.getBean(MeshspanSdk.class);
          sdk.flush(Duration.ofSeconds(30));
          assertThat(sdk.delivered().exported()).isEqualTo(2);
        });
  }

  @Test
  void anOpenTelemetryBeanReplacesTheSdk() {
    application
        .withBean(OpenTelemetry.class, OpenTelemetry::noop)
        .run(
            context ->
                assertThat(context)
                    .hasNotFailed()
                    .doesNotHaveBean(MeshspanSdk.class)
                    .hasSingleBean(Meshspan.class));
  }

  @Test
  void actuatorAndSqlAreOptional() {
    application
        .withClassLoader(
            new FilteredClassLoader(
                "org.springframework.boot.actuate",
                "io.opentelemetry.instrumentation",
                "javax.sql"))
        .run(MeshspanAutoConfigurationTest::tracesAnElection);
  }

  @Test
  void springsTracingCanBeExcluded() {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MeshspanAutoConfiguration.class, SpringTracingAutoConfiguration.class))
        .run(context -> assertThat(context).hasNotFailed().hasSingleBean(Meshspan.class));
  }

  @Test
  void anInvalidSettingDoesNotStopTheApplication() {
    application
        .withPropertyValues("otel.exporter.otlp.endpoint=nowhere", "otel.bsp.max.queue.size=many")
        .run(context -> assertThat(context).hasNotFailed());
  }

  interface Ballot {
    @Traced("raft.leader_election")
    void count(
        @SpanAttribute("raft.term") long term, @SpanAttribute("raft.candidate.id") String id);
  }

  static class Node implements Ballot {
    @Traced("raft.leader_election")
    String elect(
        @SpanAttribute("raft.term") long term, @SpanAttribute("raft.candidate.id") String id) {
      if (id.isEmpty()) {
        throw new IllegalStateException("nobody");
      }
      return id + " in " + term;
    }

    @Override
    public void count(long term, String id) {}
  }

  static final class FinalNode extends Node {}

  @Test
  void tracedMethodsOfBeansAreSpans() {
    application
        .withBean(Node.class)
        .run(
            context -> {
              Node node = context.getBean(Node.class);
              assertThat(node.elect(7, "node-1")).isEqualTo("node-1 in 7");
              assertThatThrownBy(() -> node.elect(7, ""))
                  .isInstanceOf(IllegalStateException.class)
                  .hasMessage("nobody");
              node.count(7, "node-1");
              MeshspanSdk sdk = context.getBean(MeshspanSdk.class);
              sdk.flush(Duration.ofSeconds(30));
              assertThat(sdk.health().get(0).byName().get("raft.leader_election").exported())
                  .isEqualTo(3);
            });
  }

  static class NodeWithField extends Node {
    public final String id = String.valueOf(1);
  }

  static class NodeWithFinalMethod extends Node {
    private final String id = String.valueOf(1);

    final String id() {
      return id;
    }
  }

  @Test
  void aBeanThatAProxyWouldBreakStaysAsItIs() {
    application
        .withBean(FinalNode.class)
        .withBean(NodeWithField.class)
        .withBean(NodeWithFinalMethod.class)
        .run(
            context -> {
              assertThat(context.getBean(FinalNode.class).elect(7, "a")).isEqualTo("a in 7");
              assertThat(context.getBean(NodeWithField.class).id).isEqualTo("1");
              assertThat(context.getBean(NodeWithFinalMethod.class).id()).isEqualTo("1");
            });
  }

  static class Leader extends Node {
    @Autowired private Follower follower;

    Follower follower() {
      return follower;
    }
  }

  static class Follower extends Node {
    @Autowired private Leader leader;

    Leader leader() {
      return leader;
    }
  }

  @Test
  void beansInACircularReferenceAreTraced() {
    application
        .withAllowCircularReferences(true)
        .withBean("leader", Leader.class)
        .withBean("follower", Follower.class)
        .run(
            context -> {
              context.getBean(Leader.class).follower().elect(7, "node-1");
              context.getBean(Follower.class).leader().elect(7, "node-2");
              MeshspanSdk sdk = context.getBean(MeshspanSdk.class);
              sdk.flush(Duration.ofSeconds(30));
              assertThat(sdk.delivered().exported()).isEqualTo(2);
            });
  }

  @Test
  void aTypedSpanRecordsAnExceptionWithoutTheSecretsOfItsUrl() {
    application
        .withPropertyValues("otel.service.name=client")
        .run(
            context -> {
              context
                  .getBean(Meshspan.class)
                  .raft()
                  .leaderElection(7, "node-1")
                  .failed(new IllegalStateException("GET http://ann:HIDDEN@h/?sig=HIDDEN failed"))
                  .close();
              context.getBean(MeshspanSdk.class).flush(Duration.ofSeconds(30));
              assertThat(new ReceivedSpans(BACKEND).of("client").toString())
                  .contains("GET http://REDACTED:REDACTED@h/?sig=REDACTED failed")
                  .doesNotContain("HIDDEN");
            });
  }

  @Test
  void reactorsPropertyOverridesTheStartersDefault() {
    new ReactiveWebApplicationContextRunner()
        .withPropertyValues(
            "spring.reactor.context-propagation=limited",
            "otel.exporter.otlp.endpoint=http://127.0.0.1:" + BACKEND.otlpHttpPort())
        .withConfiguration(
            AutoConfigurations.of(
                MeshspanAutoConfiguration.class, SpringTracingAutoConfiguration.class))
        .run(
            context -> {
              assertThat(context).hasSingleBean(SpringTracingAutoConfiguration.Reactor.class);
              assertThat(Hooks.isAutomaticContextPropagationEnabled()).isFalse();
            });
  }
}
