package io.meshspan.sdk.file;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import java.util.List;
import java.util.Map;

/**
 * Loads components like OpenTelemetry, except that the processor {@code meshspan} uses the queues
 * of the SDK that is being started.
 */
public final class FileComponents implements ComponentLoader {
  private final ComponentLoader loader;
  private final ProcessorComponent processor;

  /** Uses the class loader of this class. */
  public FileComponents(Queues queues) {
    this(queues, Map.of());
  }

  /** Also applies the redaction of these settings from the code. */
  public FileComponents(Queues queues, Map<String, String> code) {
    this.loader = ComponentLoader.forClassLoader(FileComponents.class.getClassLoader());
    this.processor = new ProcessorComponent(queues, code);
  }

  @Override
  public <T> Iterable<T> load(Class<T> type) {
    List<T> found = ComponentLoader.loadList(loader, type);
    return type == ComponentProvider.class
        ? found.stream()
            .map(each -> each instanceof ProcessorComponent ? type.cast(processor) : each)
            .toList()
        : found;
  }
}
