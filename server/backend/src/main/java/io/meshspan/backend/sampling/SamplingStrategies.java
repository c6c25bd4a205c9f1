package io.meshspan.backend.sampling;

import io.meshspan.log.text.NotTextException;
import io.meshspan.log.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sampling strategies of services: a default, and strategies for single services. Thread-safe.
 *
 * <pre>{@code
 * {"default_strategy": {"type": "probabilistic", "param": 0.1},
 *  "service_strategies": [{"service": "shop", "type": "ratelimiting", "param": 5}]}
 * }</pre>
 */
public final class SamplingStrategies {
  private static final Logger LOG = LoggerFactory.getLogger(SamplingStrategies.class);

  private final Optional<Path> file;
  private String text;
  private StrategyFile strategies;
  private String loggedError = "";

  private SamplingStrategies(Optional<Path> file, String text, StrategyFile strategies) {
    this.file = file;
    this.text = text;
    this.strategies = strategies;
  }

  /** Samples every trace. */
  public static SamplingStrategies everything() {
    return new SamplingStrategies(Optional.empty(), "", new StrategyFile(Strategy.ALL, Map.of()));
  }

  /**
   * Reads a file in Jaeger's format. Later changes apply from the next request on; invalid ones are
   * logged and ignored.
   *
   * @throws IllegalArgumentException when it is invalid; the message says where and why
   */
  public static SamplingStrategies ofFile(Path file) throws IOException {
    String text = TextFile.readSettings(file);
    // A pipe can be read only once.
    return new SamplingStrategies(
        Optional.of(file).filter(Files::isRegularFile), text, StrategyFile.parse(text));
  }

  synchronized Strategy of(String service) {
    file.ifPresent(this::reload);
    return strategies.of(service);
  }

  // Tracers ask about once a minute. The content is compared, since a copy may keep the file's
  // time.
  private void reload(Path from) {
    try {
      String current = TextFile.readSettings(from);
      if (!current.equals(text)) {
        strategies = StrategyFile.parse(current);
        text = current;
        LOG.info("Loaded the changed sampling strategies {}", from);
      }
      loggedError = "";
    } catch (NotTextException | IllegalArgumentException e) {
      logOnce(from + ": " + e.getMessage());
    } catch (IOException e) {
      logOnce(from + " is missing or not readable");
    }
  }

  private void logOnce(String error) {
    if (!error.equals(loggedError)) {
      LOG.warn("Still using the previous sampling strategies: {}", error);
      loggedError = error;
    }
  }
}
