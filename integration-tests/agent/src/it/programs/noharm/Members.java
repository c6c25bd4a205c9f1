package noharm;

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Objects that a profile's hooks name, and that are easy to harm. See members.yaml. */
public final class Members extends Server {
  private static final AtomicInteger CALLS = new AtomicInteger();

  private final Locked locked = new Locked();
  private final Hanging hanging = new Hanging();
  private final Throwing throwing = new Throwing();
  private final Renamed renamed = new Renamed();
  private WeakReference<Object> dropped;

  /** Its monitor, and that of its list, are held forever. */
  static final class Locked {
    String name = "locked";
    final List<String> members = Collections.synchronizedList(List.of("a", "b"));
    long ticks;

    void tick() {
      ticks++;
    }

    long flush(boolean fails) {
      if (fails) {
        throw new IllegalStateException("the application's own");
      }
      sleep(30);
      return 7;
    }

    List<String> getMembers() {
      CALLS.incrementAndGet();
      return members;
    }

    @Override
    public int hashCode() {
      return CALLS.incrementAndGet();
    }

    @Override
    public boolean equals(Object other) {
      return CALLS.incrementAndGet() < 0;
    }
  }

  static final class Hanging {
    final Object[] members = {this};

    void tick() {}

    @Override
    public String toString() {
      return hang();
    }
  }

  static final class Throwing {
    final Object[] members = {this};

    void tick() {}

    @Override
    public String toString() {
      throw new StackOverflowError();
    }
  }

  static final class Renamed {
    final String[] peers = {"a"};

    void tick() {}
  }

  public static void main(String[] arguments) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> Runtime.getRuntime().halt(3));
    Members members = new Members();
    members.holdLocks();
    start(new Thread(members::tick));
    members.serve();
  }

  private void holdLocks() throws InterruptedException {
    CountDownLatch held = new CountDownLatch(1);
    Runnable holder =
        () -> {
          synchronized (locked) {
            synchronized (locked.members) {
              held.countDown();
              hang();
            }
          }
        };
    start(new Thread(holder));
    held.await();
  }

  private void tick() {
    while (true) {
      locked.tick();
      hanging.tick();
      throwing.tick();
      renamed.tick();
      sleep(2);
    }
  }

  @Override
  Object answer(String command) {
    switch (command) {
      case "flush":
        try {
          return locked.flush(true);
        } catch (IllegalStateException e) {
          return e.getMessage() + " " + locked.flush(false);
        }
      case "drop":
        Locked other = new Locked();
        other.name = "dropped";
        other.tick();
        other.flush(false);
        dropped = new WeakReference<>(other);
        return "dropped";
      case "retained":
        System.gc();
        return !dropped.refersTo(null);
      default:
        return CALLS.get();
    }
  }
}
