package io.meshspan.examples.shop;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Accepts orders and looks them up. */
@RestController
@Profile("!prices")
class OrderController {
  private final RestClient prices;
  private final OrderLog log;
  private final JdbcTemplate sql;
  private final StringRedisTemplate redis;
  private final String pricesUrl;
  private final String receipt;

  OrderController(
      RestClient.Builder prices,
      OrderLog log,
      JdbcTemplate sql,
      StringRedisTemplate redis,
      @Value("${shop.prices.url}") String pricesUrl,
      @Value("${shop.receipt}") String receipt) {
    this.prices = prices.build();
    this.log = log;
    this.sql = sql;
    this.redis = redis;
    this.pricesUrl = pricesUrl;
    this.receipt = receipt;
  }

  @PutMapping("/orders/{id}")
  String order(
      @PathVariable String id,
      @RequestParam String item,
      @RequestAttribute String tenant,
      HttpServletRequest request)
      throws IOException {
    String url = pricesUrl.isEmpty() ? "http://localhost:" + request.getLocalPort() : pricesUrl;
    int price = prices.get().uri(url + "/prices/{item}", item).retrieve().body(Integer.class);
    long index = log.append(id, "order", item);
    sql.update(
        "insert into orders (id, tenant, item, price, log_index) values (?, ?, ?, ?, ?)",
        id,
        tenant,
        item,
        price,
        index);
    redis.opsForValue().set("order:" + id, item);
    return String.format(receipt, item, price, index);
  }

  /** Returns the order's item, from Redis if it is there. */
  @GetMapping("/orders/{id}")
  ResponseEntity<String> item(@PathVariable String id) {
    String cached = redis.opsForValue().get("order:" + id);
    if (cached != null) {
      return ResponseEntity.ok(cached);
    }
    Optional<String> stored =
        sql.queryForList("select item from orders where id = ?", String.class, id).stream()
            .findFirst();
    return ResponseEntity.of(stored);
  }

  /** Returns the ids of the tenant's ten most expensive orders. */
  @GetMapping("/orders")
  List<String> largest(@RequestAttribute String tenant) {
    return sql.queryForList(
        "select id from orders where tenant = ? order by price desc, id limit 10",
        String.class,
        tenant);
  }
}
