package io.meshspan.spring;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.slf4j.MDC;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.tomcat.autoconfigure.actuate.web.server.TomcatReactiveManagementContextAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** An application for Spring MVC and WebFlux, with a route for each outcome of a request. */
@EnableAutoConfiguration(exclude = TomcatReactiveManagementContextAutoConfiguration.class) // Netty
@RestController
class HttpService {
  static final String SERVLET = "spring.main.web-application-type=servlet";
  static final String REACTIVE = "spring.main.web-application-type=reactive";

  @Autowired private Environment environment;
  @Autowired private Meshspan meshspan;
  @Autowired private WebClient.Builder webClient;
  @Autowired private BeanFactory beans;

  @Bean
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static NettyReactiveWebServerFactory netty() {
    return new NettyReactiveWebServerFactory();
  }

  /** Replaces the tracer of Spring's observations, as many applications do. */
  @Bean
  static Tracer ownTracer(OpenTelemetry openTelemetry) {
    return openTelemetry.getTracer("shop");
  }

  @Bean
  static HealthIndicator orders(JdbcTemplate sql) {
    return () -> Health.up().withDetail("n", sql.queryForObject("select 1", Long.class)).build();
  }

  @GetMapping("/status/{code}")
  ResponseEntity<String> status(@PathVariable int code) {
    return ResponseEntity.status(code).body("status");
  }

  @GetMapping("/thrown")
  String thrown() {
    throw new IllegalStateException("thrown");
  }

  @GetMapping("/rejected")
  String rejected() {
    throw new ResponseStatusException(HttpStatus.CONFLICT);
  }

  /** Fails an asynchronous request. */
  @GetMapping("/later/{code}")
  Mono<String> later(@PathVariable int code) {
    return Mono.error(new ResponseStatusException(HttpStatus.valueOf(code)));
  }

  @GetMapping("/handled")
  String handled() {
    throw new ArithmeticException("handled");
  }

  @ExceptionHandler(ArithmeticException.class)
  ResponseEntity<String> handle() {
    return ResponseEntity.internalServerError().body("handled");
  }

  /** Creates a typed span on another thread, and returns the trace ID that a log would have. */
  @GetMapping("/operator")
  Mono<String> operator() {
    return Mono.delay(Duration.ofMillis(1))
        .map(
            tick -> {
              meshspan.raft().commitEntries(1, 1).close();
              return String.valueOf(MDC.get("traceId"));
            });
  }

  /** Calls {@code /status} with a template. */
  @GetMapping("/template/{client}/{code}")
  Mono<String> template(@PathVariable String client, @PathVariable int code) {
    return call(client, "http://" + self() + "/status/{code}", code).onErrorReturn("failed");
  }

  /** Calls {@code /status} with a concatenated URL that has secrets. */
  @GetMapping("/signed/{client}")
  Mono<String> signed(@PathVariable String client) {
    return call(client, "http://ann:HIDDEN@" + self() + "/status/200?a=1&X-Amz-Signature=HIDDEN");
  }

  /** Fails with an exception that quotes a URL with secrets. */
  @GetMapping("/refused/{client}")
  Mono<String> refused(@PathVariable String client) throws IOException {
    int port;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = closed.getLocalPort();
    }
    return call(client, "http://ann:HIDDEN@127.0.0.1:" + port + "/?sig=HIDDEN");
  }

  private String self() {
    return "127.0.0.1:"
        + environment.getProperty("local.server.port")
        + environment.getProperty("server.servlet.context-path", "")
        + environment.getProperty("spring.webflux.base-path", "");
  }

  private Mono<String> call(String client, String url, Object... variables) {
    try {
      return switch (client) {
        case "WebClient" ->
            webClient.build().get().uri(url, variables).retrieve().bodyToMono(String.class);
        case "RestClient" ->
            Mono.just(
                beans
                    .getBean(RestClient.Builder.class)
                    .build()
                    .get()
                    .uri(url, variables)
                    .retrieve()
                    .body(String.class));
        default -> Mono.just(restTemplate(url, variables));
      };
    } catch (RuntimeException e) {
      return Mono.error(e);
    }
  }

  @SuppressWarnings({"deprecation", "removal"}) // applications still use it
  private String restTemplate(String url, Object... variables) {
    return beans
        .getBean(org.springframework.boot.restclient.RestTemplateBuilder.class)
        .build()
        .getForObject(url, String.class, variables);
  }
}
