package io.meshspan.diagnosis;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps findings across restarts, in a JSON file that is replaced atomically. */
final class FindingsFile {
  private static final Logger LOG = LoggerFactory.getLogger(FindingsFile.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int VERSION = 1;

  private final Path file;
  private boolean isFailing;

  record Content(List<Finding> findings, long savedAt) {}

  FindingsFile(Path file) {
    this.file = file;
  }

  /** Sets a file aside that cannot be read, so that the backend starts and nothing is lost. */
  Content read() {
    try {
      JsonNode json = JSON.readTree(Files.readAllBytes(file));
      if (json.path("version").asInt() != VERSION) {
        throw new IllegalArgumentException("unknown version");
      }
      return new Content(
          json.required("findings").valueStream().map(FindingJson::read).toList(),
          FindingJson.nanos(json.required("savedAt")));
    } catch (NoSuchFileException e) {
      return new Content(List.of(), 0);
    } catch (IOException | IllegalArgumentException e) {
      Path aside = file.resolveSibling(file.getFileName() + ".unreadable");
      LOG.warn(
          "{} is damaged or of a newer version; moving it to {} and starting without earlier findings",
          file,
          aside);
      try {
        Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
      } catch (IOException notMoved) {
        LOG.warn("Cannot move {}: {}", file, notMoved.toString());
      }
      return new Content(List.of(), 0);
    }
  }

  /** Logs the first of consecutive failures. */
  void write(List<Finding> findings, long now) {
    ObjectNode json =
        JSON.createObjectNode().put("version", VERSION).put("savedAt", FindingJson.time(now));
    json.set("findings", FindingJson.write(findings));
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.write(temporary, JSON.writeValueAsBytes(json), CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) {
        LOG.warn(
            "Cannot write {} ({}); a restart will lose new findings. Free space, or check access.",
            file,
            e.toString());
      }
      isFailing = true;
    }
  }
}
