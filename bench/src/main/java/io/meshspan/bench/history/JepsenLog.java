package io.meshspan.bench.history;

import io.meshspan.linearizability.Operation;
import io.meshspan.linearizability.Operation.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the two formats of Porcupine's histories. The number of a line is its time. */
final class JepsenLog {
  private static final Pattern EVENT =
      Pattern.compile(
          "(\\d+),?\\s+(?::type )?:(\\w+),?\\s+(?::f )?:(\\w+),?\\s+(?::key \"(.*?)\", :value )?(.*)");

  private JepsenLog() {}

  private record Event(int time, String status, String type, String key, List<String> values) {}

  static List<Operation> parse(List<String> lines) {
    List<Operation> operations = new ArrayList<>();
    Map<String, Event> open = new HashMap<>();
    for (int time = 0; time < lines.size(); time++) {
      Matcher line = EVENT.matcher(lines.get(time));
      if (!line.find()) {
        continue;
      }
      String type =
          Map.of("get", "read", "put", "write").getOrDefault(line.group(3), line.group(3));
      String text = line.group(5).replaceAll("^nil}?$|^[\\[\"]|]$|\"}$", "");
      Event event =
          new Event(
              time,
              line.group(2),
              type,
              line.group(4) == null ? "x" : line.group(4),
              type.equals("cas") ? List.of(text.split(" ", -1)) : List.of("", text));
      if (event.status().equals("invoke")) {
        open.put(line.group(1), event);
      } else {
        operations.add(join(line.group(1), open.remove(line.group(1)), event));
      }
    }
    open.forEach((client, call) -> operations.add(join(client, call, call)));
    return operations;
  }

  private static Operation join(String client, Event call, Event reply) {
    Outcome failure = call.type().equals("cas") ? Outcome.MISMATCH : Outcome.FAILED;
    return new Operation(
        call.key(),
        call.type(),
        false,
        (call.type().equals("read") ? reply : call).values().get(1),
        call.values().get(0),
        "",
        Map.of("ok", Outcome.OK, "fail", failure).getOrDefault(reply.status(), Outcome.UNKNOWN),
        call.time(),
        reply.time(),
        client,
        "");
  }
}
