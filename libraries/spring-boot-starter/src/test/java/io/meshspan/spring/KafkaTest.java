package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.meshspan.spring.ReceivedSpans.Received;
import io.meshspan.spring.RunningService.Response;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Tests a producer and a listener with a real broker. */
@Timeout(180) // s
@Tag("cluster")
class KafkaTest {
  private static KafkaBroker broker;

  private final String topic = UUID.randomUUID().toString();

  @BeforeAll
  static void startBroker(@TempDir Path folder) throws IOException {
    broker = new KafkaBroker(folder);
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @EnableAutoConfiguration
  @RestController
  static class Orders {
    private final List<ConsumerRecord<String, String>> received = new CopyOnWriteArrayList<>();

    @Autowired private KafkaTemplate<String, String> kafka;
    @Autowired private JdbcTemplate sql;

    @GetMapping("/send/{topic}/{times}")
    String send(@PathVariable String topic, @PathVariable int times) {
      ProducerRecord<String, String> order = new ProducerRecord<>(topic, "tea");
      for (int sent = 0; sent < times; sent++) {
        kafka.send(order).join();
      }
      return "sent";
    }

    @KafkaListener(topics = "${topic}", groupId = "${topic}")
    void receive(ConsumerRecord<String, String> order) {
      sql.execute("select 1");
      received.add(order);
    }
  }

  private RunningService start(String... properties) {
    Stream<String> common =
        Stream.of(
            "topic=" + topic,
            "spring.kafka.bootstrap-servers=" + broker.address(),
            "spring.kafka.consumer.auto-offset-reset=earliest");
    return new RunningService(
        Orders.class, Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
  }

  private Response send(RunningService service, int times) {
    Response response = service.get("/send/" + topic + "/" + times);
    assertThat(response.body()).isEqualTo("sent");
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> service.bean(Orders.class).received.size() == times);
    return response;
  }

  @Test
  void aListenerContinuesTheTraceAndTimersKeepTheirTags() {
    try (RunningService service = start()) {
      List<Received> trace = service.trace(send(service, 1), 4);
      assertThat(trace)
          .extracting(Received::name, Received::parent)
          .contains(
              tuple(topic + " send", "GET /send/{topic}/{times}"),
              tuple(topic + " process", topic + " send"));
      assertThat(trace).extracting(Received::parent).contains(topic + " process");
      assertThat(trace)
          .extracting(span -> span.types().get("messaging.kafka.message.offset"))
          .contains("int64");
      for (String timer : List.of("spring.kafka.template", "spring.kafka.listener")) {
        assertThat(service.bean(MeterRegistry.class).find(timer).timers())
            .isNotEmpty()
            .allMatch(each -> each.getId().getTag("result") != null);
      }
    }
  }

  @Test
  void aRecordCanBeSentAgain() {
    try (RunningService service = start()) {
      assertThat(service.trace(send(service, 2), 7))
          .filteredOn(span -> span.name().equals(topic + " process"))
          .hasSize(2);
    }
  }

  @Test
  void springsPropertiesTurnItOff() {
    try (RunningService service =
        start(
            "spring.kafka.listener.observation-enabled=false",
            "spring.kafka.template.observation-enabled=false")) {
      send(service, 1);
      assertThat(service.bean(Orders.class).received.get(0).headers()).isEmpty();
      assertThat(service.spans()).noneMatch(span -> span.name().contains(topic));
    }
  }

  @Test
  void springsOwnObservationIsNotDoubled() {
    try (RunningService service =
        start(
            "spring.kafka.listener.observation-enabled=true",
            "spring.kafka.template.observation-enabled=true")) {
      assertThat(service.trace(send(service, 1), 4))
          .extracting(Received::name)
          .contains(topic + " send", topic + " process");
      assertThat(service.bean(MeterRegistry.class).find("spring.kafka.template").timers())
          .anyMatch(each -> "kafka".equals(each.getId().getTag("messaging.system")));
    }
  }
}
