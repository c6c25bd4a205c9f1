package io.meshspan.sdk.slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.opentelemetry.api.trace.Span;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class VirtualThreadSamplingTest extends SamplerFixture {
  @BeforeEach
  void useVirtualThreads() throws Exception {
    assumeTrue(Runtime.version().feature() >= 21, "Virtual threads need JDK 21.");
    Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
    factory =
        (ThreadFactory)
            Class.forName("java.lang.Thread$Builder").getMethod("factory").invoke(builder);
  }

  @Test
  void aVirtualThreadFreesItsSlotWithItsScope() throws Exception {
    run(Span.getInvalid(), () -> this).join();

    assertThat(storage.slots()).isEmpty();
  }

  @Test
  void aVirtualThreadWithoutACarrierWaitsForACpu() throws Exception {
    Span span = request();
    Thread waiting =
        park(
            span,
            () -> {
              LockSupport.park(this);
              return this;
            });
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      CountDownLatch mounted = new CountDownLatch(1);
      factory
          .newThread(
              () -> {
                mounted.countDown();
                var unused = spin();
              })
          .start();
      mounted.await();
    }
    LockSupport.unpark(waiting);
    rounds(5);

    assertThat(activities(end(span))).singleElement().asString().matches("no_cpu .* 0.5");
  }

  @Test
  void aVirtualThreadIsSampledToo() throws Exception {
    park(Span.getInvalid(), this::load);
    Span span = request();
    park(span, this::load);
    rounds(5);

    assertThat(activities(end(span))).containsExactly("lock load 0.5");
  }
}
