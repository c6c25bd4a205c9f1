package io.meshspan.examples;

import static io.meshspan.api.history.OperationOutcome.OK;
import static io.meshspan.api.history.OperationType.READ;
import static io.meshspan.api.history.OperationType.WRITE;

import io.meshspan.sdk.MeshspanSdk;
import java.util.HashMap;
import java.util.Map;

public final class HistoryCalls {
  private static final Map<String, String> STORE = new HashMap<>();

  /** Stands for the client of your store. Returns the new revision. */
  private static long put(String key, String value) {
    STORE.put(key, value);
    return STORE.size();
  }

  public static void main(String[] arguments) {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-client").start()) {
      var history = sdk.meshspan().history();
      history.operation("x", WRITE).value("5").run(it -> it.version(put("x", "5")).outcome(OK));
      history.operation("x", READ).run(it -> it.value(STORE.get("x")).version(1).outcome(OK));
    }
  }
}
