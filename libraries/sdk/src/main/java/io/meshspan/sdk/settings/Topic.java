package io.meshspan.sdk.settings;

import java.util.List;

/**
 * A section of the settings reference.
 *
 * @param title the heading
 * @param settings in the order in which they are listed
 */
public record Topic(String title, List<Setting<?>> settings) {
  public Topic {
    settings = List.copyOf(settings);
  }
}
