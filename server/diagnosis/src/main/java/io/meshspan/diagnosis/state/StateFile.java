package io.meshspan.diagnosis.state;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.log.Fsync;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A JSON file with a version, which is replaced atomically. Its failures are logged and never stop
 * the backend. Not thread-safe.
 */
public final class StateFile implements StateStore {
  private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path file;
  private final int version;
  private final String content;
  private boolean isFailing;

  /**
   * @param content what the file holds, for the log, such as {@code silences}
   */
  public StateFile(Path file, int version, String content) {
    this.file = file;
    this.version = version;
    this.content = content;
  }

  /** A file that is damaged or has another version gets the suffix {@code .unreadable}. */
  @Override
  public <T> Optional<T> read(Function<JsonNode, T> parser) {
    try {
      JsonNode json = JSON.readTree(Files.readAllBytes(file));
      if (json.path("version").asInt() != version) {
        throw new IllegalArgumentException("unknown version");
      }
      return Optional.of(parser.apply(json));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException | IllegalArgumentException | DateTimeException e) {
      setAside();
      return Optional.empty();
    }
  }

  private void setAside() {
    Path aside = file.resolveSibling(file.getFileName() + ".unreadable");
    LOG.warn(
        "{} is damaged or of a newer version; moving it to {} and starting without earlier {}",
        file,
        aside,
        content);
    try {
      Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      LOG.warn("Cannot move {}: {}", file, e.toString());
    }
  }

  /** Writes these fields after the version. Logs the first of consecutive failures. */
  @Override
  public void write(ObjectNode fields) {
    ObjectNode json = JSON.createObjectNode().put("version", version);
    json.setAll(fields);
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    try {
      try (FileChannel channel = FileChannel.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
        JSON.writer()
            .without(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .writeValue(Channels.newOutputStream(channel), json);
        channel.force(true);
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      Fsync.directory(file.toAbsolutePath().getParent());
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) {
        LOG.warn(
            "Cannot write {} ({}); a restart will lose new {}. Free space, or check access.",
            file,
            e.toString(),
            content);
      }
      isFailing = true;
    }
  }
}
