package io.meshspan.demo.launcher;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.common.UserErrorException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The requests of {@code meshspan fault} to a running demo, as lines of JSON, and the responses.
 */
final class FaultProtocol {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Longer than a restart and the election after it. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

  private final FaultInjector faults;
  private final FaultEffects effects;
  private final Consumer<String> messages;

  /**
   * Handles requests.
   *
   * @param messages receives a message for each start and end, for the demo's terminal
   */
  FaultProtocol(FaultInjector faults, FaultEffects effects, Consumer<String> messages) {
    this.faults = faults;
    this.effects = effects;
    this.messages = messages;
  }

  static String startRequest(Fault fault) {
    return request("start")
        .put("kind", fault.kind().text())
        .put("target", fault.target())
        .put("millis", fault.time().toMillis())
        .put("by", fault.delay().toMillis())
        .put("share", fault.share())
        .toString();
  }

  /** Ends a fault, or all if there is no number. */
  static String stopRequest(Optional<Integer> number) {
    ObjectNode request = request("stop");
    number.ifPresent(fault -> request.put("fault", fault));
    return request.toString();
  }

  /** Asks for the names of the supported kinds. */
  static String kindsRequest() {
    return request("kinds").toString();
  }

  /** Asks for the supported kinds and the active faults, as text. */
  static String listRequest() {
    return request("list").toString();
  }

  private static ObjectNode request(String action) {
    return JSON.createObjectNode().put("do", action);
  }

  List<String> handle(String line) {
    JsonNode request;
    try {
      request = JSON.readTree(line);
    } catch (JsonProcessingException e) {
      throw new UserErrorException("Invalid request.", e);
    }
    return switch (request.path("do").asText()) {
      case "start" -> start(request);
      case "stop" -> stop(request);
      case "kinds" -> effects.kinds().stream().map(FaultKind::text).toList();
      case "list" -> list();
      default -> throw new UserErrorException("Unknown command.");
    };
  }

  private List<String> list() {
    List<String> lines = new ArrayList<>(FaultKind.listing(effects.kinds(), effects::description));
    lines.add("");
    List<String> active = faults.active().stream().map(FaultProtocol::message).toList();
    lines.addAll(active.isEmpty() ? List.of("No active faults.") : active);
    return lines;
  }

  private List<String> start(JsonNode request) {
    Fault fault =
        new Fault(
            FaultKind.of(request.path("kind").asText()),
            request.path("target").asText(),
            Duration.ofMillis(request.path("millis").asLong()),
            Duration.ofMillis(request.path("by").asLong()),
            request.path("share").asDouble());
    String message = message(faults.start(fault, ELECTION_TIMEOUT));
    messages.accept(message);
    String symptoms = "In the traces, look for " + effects.symptoms(fault.kind()) + ".";
    return fault.kind().isOfClients()
        ? List.of(
            message,
            symptoms,
            "The finding takes up to 3 minutes; a shorter fault may not be reported.")
        : List.of(message, symptoms);
  }

  private List<String> stop(JsonNode request) {
    List<Integer> numbers =
        request.has("fault")
            ? List.of(request.path("fault").asInt())
            : faults.active().stream().map(FaultInjector.ActiveFault::number).toList();
    List<String> ended = numbers.stream().map(faults::stop).map(FaultProtocol::endMessage).toList();
    ended.forEach(messages);
    return ended;
  }

  static String message(FaultInjector.ActiveFault active) {
    long millisLeft = Duration.between(Instant.now(), active.end()).toMillis();
    return String.format(
        "Fault %d: %s, ends in %d s",
        active.number(), active.fault().text(), Math.max(0, (millisLeft + 999) / 1_000));
  }

  static String endMessage(FaultInjector.ActiveFault ended) {
    return "Fault " + ended.number() + " has ended: " + ended.fault().text();
  }
}
