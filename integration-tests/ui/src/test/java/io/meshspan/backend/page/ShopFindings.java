package io.meshspan.backend.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.BackendConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Stored findings about the {@link Shop}: an open incident of its database, and past ones of the
 * other kinds that concern requests.
 */
final class ShopFindings {
  static final int SLOW_DATABASE = 1;
  static final int FAILING_DATABASE = 3;
  static final int SLOW_SERVICE = 4;
  static final int SLOW_CALLS = 5;
  static final int UNANSWERED = 6;
  static final int QUEUE_DELAY = 7;
  static final int INCOMPLETE = 8;

  private final Shop shop = new Shop();
  private final ObjectNode file = JsonNodeFactory.instance.objectNode();
  private final ArrayNode findings = file.putArray("findings");

  private ShopFindings() {}

  /** A backend with the findings and the shop's spans. */
  static PageUnderTest open(Path data) throws IOException {
    ShopFindings stored = new ShopFindings();
    ObjectNode cause = stored.add("slow-dependency", Shop.DATABASE, "UPDATE stock", "stock b");
    cause.put("sentence", "It is slow: `UPDATE <b>stock</b>` takes 400 ms, a ` too.");
    ArrayNode notes = cause.putNull("until").putArray("notes");
    notes.addObject().put("type", "common").put("sentence", "All have `tenant=acme`.");
    notes.addObject().put("type", "impact").put("sentence", "All `GET /items` take 430 ms.");
    stored
        .add("affected-service", "stock", "PUT /stock", "stock b")
        .put("incident", SLOW_DATABASE)
        .put("cause", SLOW_DATABASE)
        .putNull("until");
    stored.add("failing-dependency", Shop.DATABASE, "UPDATE stock", "stock b");
    stored.add("slow-service", "web", "GET /items", "web");
    stored.add("slow-calls", "stock", "PUT", "web");
    stored.add("unanswered-calls", "stock", "PUT", "web");
    stored.add("queue-delay", Shop.QUEUE, "process orders", "mailer");
    stored.add("incomplete-requests", "web", "GET /items", "web");
    stored.file.put("version", 1).put("savedAt", Instant.now().toString());
    Files.writeString(data.resolve("findings.json"), stored.file.toString());
    PageUnderTest page = PageUnderTest.on(BackendConfig.onFreePorts().withData(data));
    stored.shop.sendTo(page.backend());
    return page;
  }

  private ObjectNode add(String kind, String subject, String span, String node) {
    int id = findings.size() + 1;
    Instant since = shop.faultBegins();
    ObjectNode json = findings.addObject().put("id", id).put("incident", id).putNull("cause");
    json.put("kind", kind).put("title", kind).put("confidence", "likely");
    json.put("sentence", "Something is wrong with " + subject + ".");
    json.put("since", since.toString()).put("foundAt", since.plusSeconds(10).toString());
    json.put("until", since.plusSeconds(50).toString()).putArray("subjects").add(subject);
    boolean isDependency = subject.equals(Shop.DATABASE) || subject.equals(Shop.QUEUE);
    ObjectNode about = json.putArray("about").addObject();
    about.put("type", isDependency ? "dependency" : "service").putArray("names").add(subject);
    json.putArray("changes");
    json.putArray("traces").add(Shop.trace(100));
    json.putArray("evidence")
        .addObject()
        .put("trace", Shop.trace(100))
        .put("spanId", TraceScript.spanId(3))
        .put("span", span)
        .put("node", node)
        .put("durationNano", 400_000_000);
    return json;
  }
}
