package io.meshspan.sdk;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** System properties that are restored after a test. */
final class TemporaryProperties implements AfterEachCallback {
  private final List<String> names = new ArrayList<>();

  void set(String name, String value) {
    System.setProperty(name, value);
    names.add(name);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    names.forEach(System::clearProperty);
    names.clear();
  }
}
