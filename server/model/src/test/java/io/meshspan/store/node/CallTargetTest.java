package io.meshspan.store.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CallTargetTest {
  private static Optional<CallTarget> of(List<Attribute> attributes) {
    return CallTarget.of(
        Span.builder(new TraceId(1, 1), new SpanId(1), "call").attributes(attributes).build());
  }

  /** Takes pairs of key=value, with spaces between them. */
  private static Optional<CallTarget> of(String attributes) {
    return of(
        Arrays.stream(attributes.split(" ", -1))
            .map(pair -> pair.split("=", 2))
            .map(pair -> Attribute.of(pair[0], pair[1]))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "db.system.name=postgresql db.namespace=orders server.address=pg server.port=5432, PostgreSQL orders, pg:5432",
    "db.system=postgresql db.name=orders net.peer.name=pg net.peer.port=5432, PostgreSQL orders, pg:5432",
    "db.system.name=microsoft.sql_server db.namespace=crm, SQL Server crm, ''",
    "db.system=mssql db.name=crm, SQL Server crm, ''",
    "db.system=cassandra, Cassandra, ''",
    "db.system=mysql server.address=db peer.service=shop-db, MySQL db, db"
  })
  void aDatabaseHasOneNameInCurrentAndOldConventions(
      String attributes, String name, String address) {
    assertThat(of(attributes)).contains(new CallTarget(CallTarget.Type.DATABASE, name, address));
  }

  @ParameterizedTest
  @CsvSource({
    "db.system.name=redis db.namespace=0 server.address=cache server.port=6379, Redis cache:6379",
    "db.system.name=redis db.namespace=15 server.address=cache server.port=6379, Redis cache:6379",
    "db.system=redis net.sock.peer.addr=cache net.sock.peer.port=6379, Redis cache:6379",
    "db.system.name=redis db.namespace=0, Redis"
  })
  void aNumberedDatabaseIsNamedByItsAddress(String attributes, String name) {
    assertThat(of(attributes)).map(CallTarget::name).contains(name);
  }

  @ParameterizedTest
  @CsvSource({
    "messaging.system=kafka messaging.destination.name=paid, Kafka paid",
    "messaging.system=rabbitmq messaging.destination=paid, RabbitMQ paid",
    "messaging.system=nats messaging.destination.name=user.7 messaging.destination.template=user.{id}, NATS user.{id}",
    "messaging.system=jms messaging.destination.name=ID:7 messaging.destination.temporary=false, JMS ID:7"
  })
  void aQueueIsNamedByItsDestination(String attributes, String name) {
    assertThat(of(attributes)).contains(new CallTarget(CallTarget.Type.QUEUE, name, ""));
  }

  @ParameterizedTest
  @CsvSource({"messaging.destination.temporary", "messaging.destination.anonymous"})
  void temporaryQueuesShareTheNameOfTheirSystem(String key) {
    List<Attribute> attributes =
        List.of(
            Attribute.of("messaging.system", "rabbitmq"),
            Attribute.of("messaging.destination.name", "amq.gen-x7"),
            new Attribute(key, new AttributeValue.BoolValue(true)));

    assertThat(of(attributes)).map(CallTarget::name).contains("RabbitMQ");
  }

  @ParameterizedTest
  @CsvSource({
    "server.address=maps.example server.port=8443, maps.example:8443, maps.example:8443",
    "server.address=maps.example server.port=443, maps.example, maps.example",
    "url.full=http://maps.example:80/a?b=c, maps.example, maps.example",
    "http.url=http://[::1]:8080#top, [::1]:8080, [::1]:8080",
    "net.peer.name=old server.address=current network.peer.address=10.0.0.1, current, current",
    "server.service.name=billing server.address=10.1.2.3, billing, 10.1.2.3",
    "peer.service=old service.peer.name=maps server.address=10.0.0.1, maps, 10.0.0.1",
    "rpc.service=shop.Cart, shop.Cart, ''"
  })
  void anotherServerIsNamedByItsPeerElseItsAddress(String attributes, String name, String address) {
    assertThat(of(attributes)).contains(new CallTarget(CallTarget.Type.SERVER, name, address));
  }

  @ParameterizedTest
  @CsvSource({
    "https://ann:secret@maps.example/a",
    "https://ann:sec@ret@maps.example",
    "https://token@maps.example:443?to=ann@mail.example",
    "https://maps.example/users/ann@mail.example"
  })
  void userAndPasswordOfAUrlAreLeftOut(String url) {
    assertThat(of("url.full=" + url))
        .contains(new CallTarget(CallTarget.Type.SERVER, "maps.example", "maps.example"));
  }

  @ParameterizedTest
  @CsvSource({
    "http.method=GET",
    "http.url=/orders/7",
    "db.system= server.port=80",
    "url.full=file:///a"
  })
  void aSpanThatNamesNothingHasNoTarget(String attributes) {
    assertThat(of(attributes)).isEmpty();
  }

  @Test
  void aPortMayBeANumber() {
    assertThat(of(List.of(Attribute.of("server.address", "maps"), Attribute.of("server.port", 81))))
        .map(CallTarget::name)
        .contains("maps:81");
  }

  @Test
  void anyUrlGivesAShortNameWithoutAUserOrNone() {
    Random random = new Random(Long.getLong("test.seed", 20_261_226L));
    List<String> fragments = List.of("://", ":", "@", "/", "?", "#", "a", ":80", "x".repeat(150));
    for (int round = 0; round < 5_000; round++) {
      StringBuilder url = new StringBuilder();
      random
          .ints(random.nextInt(9), 0, fragments.size())
          .forEach(i -> url.append(fragments.get(i)));

      of("url.full=" + url)
          .ifPresent(
              target ->
                  assertThat(target.name())
                      .as("%s", url)
                      .hasSizeBetween(1, 200)
                      .doesNotContain("@", "/"));
    }
  }
}
