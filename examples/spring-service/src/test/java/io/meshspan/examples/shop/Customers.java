package io.meshspan.examples.shop;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Open-loop load: requests arrive at random times, whether or not earlier ones are answered. */
final class Customers implements AutoCloseable {
  static final List<String> TENANTS = List.of("acme", "globex", "initech", "hooli", "umbrella");

  /** The orders {@code old-1} to {@code old-N} are in the database, but not in Redis. */
  static final int OLD_ORDERS = 1_000;

  private static final double PER_SECOND = 10;
  private static final List<String> ITEMS = List.of("tea", "coffee", "cocoa", "lemonade");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<URI> replicas = new CopyOnWriteArrayList<>();
  private final Random random = new Random(1);
  private final AtomicInteger requests = new AtomicInteger();
  private int orders;

  void start() {
    timer.execute(this::arrive);
  }

  int requests() {
    return requests.get();
  }

  void add(URI replica) {
    replicas.add(replica);
  }

  void remove(URI replica) {
    replicas.remove(replica);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the spans say what became of a request
  private void arrive() {
    long pause = Math.round(-Math.log(1 - random.nextDouble()) / PER_SECOND * 1e9);
    timer.schedule(this::arrive, pause, TimeUnit.NANOSECONDS);
    HttpRequest request =
        next(any(List.copyOf(replicas)))
            .header("X-Tenant", any(TENANTS))
            .timeout(Duration.ofSeconds(30))
            .build();
    client.sendAsync(request, HttpResponse.BodyHandlers.discarding());
    requests.incrementAndGet();
  }

  private HttpRequest.Builder next(URI shop) {
    int percent = random.nextInt(100);
    if (percent < 35 || orders == 0) {
      return request(shop, "/orders/new-" + ++orders + "?item=" + any(ITEMS))
          .PUT(HttpRequest.BodyPublishers.noBody());
    } else if (percent < 50) {
      return request(shop, "/orders/new-" + (1 + random.nextInt(orders)));
    } else if (percent < 65) {
      return request(shop, "/orders/old-" + (1 + random.nextInt(OLD_ORDERS)));
    } else if (percent < 70) {
      return request(shop, "/orders/unknown");
    }
    return request(shop, "/orders");
  }

  private static HttpRequest.Builder request(URI shop, String path) {
    return HttpRequest.newBuilder(shop.resolve(path));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
