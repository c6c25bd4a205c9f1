package noharm;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has errors that refer to 30 MB each, in quick succession. It needs only one at a time. */
public final class LargeErrors extends Server {
  private static final Logger LOG = LoggerFactory.getLogger("uploads");
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION).build();

  private final List<WeakReference<Object>> garbage = new ArrayList<>();

  public static void main(String[] arguments) throws Exception {
    ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("ROOT")).detachAndStopAllAppenders();
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {});
    new LargeErrors().serve();
  }

  private final class Rejected extends RuntimeException {
    final byte[] input = upload();
  }

  /** Runs in a class loader that is dropped afterwards. */
  public static final class Plugin implements Runnable {
    @Override
    public void run() {
      LoggerFactory.getLogger("plugin").error("The plugin failed", new RuntimeException() {});
    }
  }

  @Override
  Object answer(String command) throws Exception {
    if (command.equals("anonymous")) {
      startThreadWithoutId();
      return "done";
    } else if (command.equals("once")) {
      fail("json");
      return "done";
    } else if (command.equals("retained")) {
      System.gc();
      return garbage.stream().filter(each -> each.get() != null).count();
    }
    for (int i = 0; i < 5; i++) {
      fail(command);
    }
    return "survived";
  }

  private void fail(String way) throws Exception {
    switch (way) {
      case "json" -> {
        try (JsonParser parser = JSON.createParser(upload())) {
          parser.nextToken();
        } catch (IOException e) {
          LOG.error("Cannot parse the upload", e);
          LOG.warn("The upload is refused", e);
        }
      }
      case "cause" -> {
        LOG.error("Cannot store the upload", new IOException(new Rejected()));
        LOG.warn("Cannot copy the upload", new IOException(new Rejected()));
      }
      case "suppressed" -> {
        Exception thrown = new IOException();
        thrown.addSuppressed(new Rejected());
        LOG.error("Cannot close the upload", thrown);
        LOG.warn("Cannot delete the upload", new Rejected());
      }
      case "message" -> {
        LOG.error("Cannot read the upload", new IOException(text()));
        LOG.warn("Cannot decode the upload", new IOException(text()));
      }
      case "argument" -> LOG.error("Cannot use {}", track(new StringBuilder(text())));
      case "console" -> start(new Thread(this::print)).join();
      case "thread" -> start(new Thread(this::reject)).join();
      case "task" -> {
        ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
        try {
          pool.scheduleAtFixedRate(this::reject, 0, 1, TimeUnit.SECONDS).get();
        } catch (ExecutionException e) {
          pool.shutdown();
          pool.awaitTermination(1, TimeUnit.MINUTES);
        }
      }
      case "plugin" -> runPlugin();
      default -> throw new IllegalArgumentException(way);
    }
  }

  /** Before Java 19, the JDK calls this method for anyone who asks about the thread. */
  private static void startThreadWithoutId() {
    start(
        new Thread(Server::hang) {
          @Override
          public long getId() {
            return hang();
          }
        });
  }

  private void reject() {
    throw new Rejected();
  }

  private void print() {
    PrintStream console = System.err;
    System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    new Rejected().printStackTrace();
    System.err.println(text());
    System.setErr(console);
  }

  private void runPlugin() throws Exception {
    URL classes = getClass().getProtectionDomain().getCodeSource().getLocation();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {classes}) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return name.contains("$Plugin") ? findClass(name) : super.loadClass(name, resolve);
          }
        }) {
      ((Runnable) track(loader).loadClass(Plugin.class.getName()).getConstructor().newInstance())
          .run();
    }
  }

  private byte[] upload() {
    byte[] input = new byte[30 * MEGABYTE];
    Arrays.fill(input, (byte) '?');
    return track(input);
  }

  private String text() {
    return track("?".repeat(20 * MEGABYTE));
  }

  private <T> T track(T object) {
    garbage.add(new WeakReference<>(object));
    return object;
  }
}
