package io.meshspan.examples;

import java.io.IOException;

/** Prints "started", and ends at the end of input. */
public final class Idle {
  private Idle() {}

  public static void main(String[] arguments) throws IOException {
    System.out.println("started");
    System.in.transferTo(System.out);
  }
}
