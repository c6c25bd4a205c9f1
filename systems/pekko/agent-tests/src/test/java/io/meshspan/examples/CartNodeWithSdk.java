package io.meshspan.examples;

import io.meshspan.sdk.MeshspanSdk;
import java.io.IOException;

/** Starts the SDK, which the Pekko library needs in place of the agent, and then a cart node. */
public final class CartNodeWithSdk {
  private CartNodeWithSdk() {}

  public static void main(String[] arguments) throws IOException {
    MeshspanSdk.start();
    CartNode.main(arguments);
  }
}
