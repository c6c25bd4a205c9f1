package noharm;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Has methods that hang, fail or allocate. Its logger has no handler, so it calls none of them. */
public final class HangingCode extends Server {
  private static final Logger LOG = Logger.getLogger("orders");
  private static final AtomicInteger COSTLY_CALLS = new AtomicInteger();

  public static void main(String[] arguments) throws Exception {
    LOG.setUseParentHandlers(false);
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {});
    new HangingCode().serve();
  }

  static final class Computed extends RuntimeException {
    @Override
    public String getMessage() {
      return "The order is incomplete";
    }

    @Override
    public Throwable getCause() {
      return new IOException("The catalog is closed");
    }
  }

  static final class Failing extends RuntimeException {
    @Override
    public String getMessage() {
      throw new StackOverflowError();
    }
  }

  static final class Costly extends RuntimeException {
    @Override
    public String getMessage() {
      COSTLY_CALLS.incrementAndGet();
      return "?".repeat(40 * MEGABYTE);
    }
  }

  static class NoMessage extends RuntimeException {
    @Override
    public String getMessage() {
      return hang();
    }
  }

  static final class NoCause extends RuntimeException {
    @Override
    public Throwable getCause() {
      return hang();
    }
  }

  static final class NoStack extends RuntimeException {
    @Override
    public StackTraceElement[] getStackTrace() {
      return hang();
    }
  }

  static final class NoIdentity extends RuntimeException {
    @Override
    public String toString() {
      return hang();
    }

    @Override
    public String getLocalizedMessage() {
      return hang();
    }

    @Override
    public int hashCode() {
      return hang();
    }

    @Override
    public boolean equals(Object other) {
      return hang();
    }
  }

  /** Runs in a class loader that finds no resource. */
  public static final class Plugin implements Runnable {
    @Override
    public void run() {
      Logger.getLogger("orders").severe("The plugin failed");
    }
  }

  @Override
  Object answer(String command) throws Exception {
    switch (command) {
      case "harmless" -> {
        log(new Computed());
        log(new Failing());
        log(new NoIdentity());
      }
      case "costly" -> {
        log(new Costly());
        return COSTLY_CALLS.get();
      }
      case "hang" -> logHanging();
      case "deadlock" -> deadlock();
      case "threads" -> {
        return Thread.getAllStackTraces().keySet().stream()
            .filter(each -> each.getName().startsWith("meshspan-calls"))
            .count();
      }
      default -> throw new IllegalArgumentException(command);
    }
    return "done";
  }

  private static void log(Throwable thrown) {
    LOG.log(Level.SEVERE, "Cannot take the order", thrown);
  }

  private static void logHanging() throws Exception {
    URL classes = HangingCode.class.getProtectionDomain().getCodeSource().getLocation();
    ClassLoader loader =
        new URLClassLoader(new URL[] {classes}, null) {
          @Override
          public URL getResource(String name) {
            return hang();
          }
        };
    ((Runnable) loader.loadClass(Plugin.class.getName()).getConstructor().newInstance()).run();
    log(new NoCause());
    log(new IOException("Wrapped", new NoMessage()));
    Thread dying =
        new Thread(
            () -> {
              throw new NoStack();
            }) {
          @Override
          public ClassLoader getContextClassLoader() {
            return hang();
          }
        };
    start(dying).join();
    log(new NoMessage() {});
    log(new NoMessage() {});
    log(new NoMessage() {});
    log(new NoMessage() {});
    log(new NoMessage() {});
    log(new NoMessage() {});
    log(new IllegalStateException("The shop is still open"));
  }

  private static void deadlock() {
    Object[] locks = {new Object(), new Object()};
    CountDownLatch held = new CountDownLatch(2);
    for (int i = 0; i < 2; i++) {
      Object own = locks[i];
      Object other = locks[1 - i];
      start(
          new Thread(
              () -> {
                synchronized (own) {
                  held.countDown();
                  while (held.getCount() > 0) {
                    Thread.yield();
                  }
                  synchronized (other) {
                    throw new AssertionError();
                  }
                }
              }));
    }
  }
}
