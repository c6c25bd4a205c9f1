package io.meshspan.bench.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;

/** An HTTP service of the JDK's classes, in a measured JVM. It takes commands on standard input. */
public final class SmallService {
  static final String READY = "ready";
  static final String ERROR = "The journal is damaged";

  private SmallService() {}

  public static void main(String[] arguments) throws IOException {
    Logger logger = Logger.getLogger("shop");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
    server.start();
    logger.info("The shop is open");
    System.out.println(READY);
    String command = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
    if (command.equals("heap")) {
      System.gc();
      System.out.println(Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    } else if (!command.equals("stop")) {
      logger.log(Level.SEVERE, ERROR, new IOException("Cannot read the index"));
      if (command.equals("fail")) {
        System.exit(1);
      }
      halt(command);
    }
    System.exit(0);
  }

  /** Writes the time of the halt to a file, and the last time at which another thread ran. */
  private static void halt(String path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path, "rw")) {
      ByteBuffer clock = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 16);
      new Thread(
              () -> {
                while (true) {
                  clock.putLong(8, System.nanoTime());
                  LockSupport.parkNanos(100_000);
                }
              })
          .start();
      while (clock.getLong(8) == 0) {
        LockSupport.parkNanos(100_000);
      }
      clock.putLong(0, System.nanoTime());
      Runtime.getRuntime().halt(1);
    }
  }
}
