package io.meshspan.demo.launcher;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/**
 * Logs the start and end of each fault as a line of JSON: {@code
 * {"event":"end","fault":3,"kind":"pause","target":"node-2","at":"2026-11-26T01:02:03.456Z"}}. The
 * ground truth to compare a diagnosis with; nothing reads it. The end of a fault that met no
 * operation has {@code "effect":false}.
 */
final class FaultLog {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path file;

  FaultLog(Path folder) {
    this.file = folder.resolve("faults.jsonl");
  }

  void started(int number, Fault fault, Instant at) {
    write(line("begin", number, fault, at));
  }

  void ended(int number, Fault fault, Instant at, boolean hadEffect) {
    ObjectNode line = line("end", number, fault, at);
    write(hadEffect ? line : line.put("effect", false));
  }

  private static ObjectNode line(String event, int number, Fault fault, Instant at) {
    ObjectNode line = JSON.createObjectNode().put("event", event).put("fault", number);
    line.put("kind", fault.kind().text()).put("target", fault.target());
    switch (fault.kind().parameter()) {
      case DELAY -> line.put("by_ms", fault.delay().toMillis());
      case SHARE -> line.put("share", fault.share());
      case NONE -> {}
    }
    return line.put("at", at.toString());
  }

  private void write(ObjectNode line) {
    try {
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UserErrorException(
          "Cannot write to " + file + " (" + e.getMessage() + "); free space, or check access.", e);
    }
  }
}
