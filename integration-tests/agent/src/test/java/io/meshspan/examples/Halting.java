package io.meshspan.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A server that halts in the way that a line of standard input names. It writes two readings of its
 * clock to the file in its argument: that of the halt, and the last one of another thread.
 */
public final class Halting {
  private static ByteBuffer clock;
  private static Object[] leak;

  private Halting() {}

  public static void main(String[] arguments) throws Exception {
    try (RandomAccessFile file = new RandomAccessFile(arguments[0], "rw");
        ServerSocket port = new ServerSocket()) {
      if (System.getenv("NO_PORT") == null) { // a port makes the process a node within seconds
        port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      }
      clock = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 16);
      clock.putLong(8, System.nanoTime());
      Logger logger = Logger.getLogger("shop");
      new Thread(Halting::write).start();
      System.out.println(port.getLocalPort());
      String way = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
      logger.log(Level.SEVERE, "The journal is damaged", new IOException("Cannot read the index"));
      end(way);
    }
  }

  private static void write() {
    while (true) {
      clock.putLong(8, System.nanoTime());
      LockSupport.parkNanos(200_000);
    }
  }

  private static void end(String way) {
    Thread main = Thread.currentThread();
    switch (way) {
      case "interrupted" -> main.interrupt();
      case "heap" -> fillHeap();
      case "twice" -> haltOnceDelayed(main);
      case "exit" -> {
        haltOnceDelayed(main);
        System.exit(4);
      }
      case "hook" -> {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> halt(4)));
        System.exit(3);
      }
      case "signal" -> {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> halt(4)));
        System.out.println("waiting");
        return;
      }
      default -> {}
    }
    halt(4);
  }

  private static void halt(int code) {
    clock.putLong(0, System.nanoTime());
    Runtime.getRuntime().halt(code);
  }

  private static void haltOnceDelayed(Thread first) {
    new Thread(
            () -> {
              while (first.getState() != Thread.State.TIMED_WAITING) {
                LockSupport.parkNanos(100_000);
              }
              halt(9);
            })
        .start();
  }

  private static void fillHeap() {
    // Linking these calls would need memory.
    Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
    for (int size = 1 << 16; ; size /= 512) {
      try {
        while (true) {
          leak = new Object[] {leak, new byte[size]};
        }
      } catch (OutOfMemoryError e) {
        if (size == 0) {
          return;
        }
      }
    }
  }
}
