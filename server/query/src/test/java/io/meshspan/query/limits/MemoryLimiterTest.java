package io.meshspan.query.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class MemoryLimiterTest {
  private final MemoryLimiter limiter = MemoryLimiter.of(1, Duration.ofMinutes(1));
  private final List<String> order = new CopyOnWriteArrayList<>();

  private final class Waiter extends Thread implements Cancellation {
    final Semaphore checks = new Semaphore(0);

    Waiter(String name) {
      super(name);
    }

    @Override
    public void run() {
      limiter.enter(this);
      order.add(getName());
      limiter.leave();
    }

    @Override
    public boolean isActive() {
      checks.release();
      return true;
    }

    @Override
    public boolean isUrgent() {
      return getName().equals("incident");
    }

    void awaitNextCheck() throws InterruptedException {
      checks.drainPermits();
      checks.acquire();
    }
  }

  @Test
  void aQueryAboutAnIncidentGoesBeforeOneThatHasWaitedLonger() throws InterruptedException {
    limiter.enter(() -> true);
    Waiter search = new Waiter("search");
    Waiter incident = new Waiter("incident");
    for (Waiter each : List.of(search, incident)) {
      each.start();
      each.awaitNextCheck();
    }
    search.awaitNextCheck();

    limiter.leave();
    search.join();
    incident.join();

    assertThat(order).containsExactly("incident", "search");
  }
}
