package io.meshspan.agent.evidence.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.modelmbean.ModelMBeanInfoSupport;
import javax.management.modelmbean.RequiredModelMBean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class PlainAttributesTest {
  private static final AtomicInteger EFFECTS = new AtomicInteger();

  private final MBeanServer server = MBeanServerFactory.newMBeanServer();
  private final Shop shop = new Shop();
  private ObjectName name;

  /** Registers the object. The agent finds getters in its class. */
  public interface ShopMBean {}

  interface Statistic {
    long count();

    default double share(long total) {
      return total == 0 ? 0 : 100.0 * count() / total;
    }
  }

  record Connection(boolean isBusy, long count) implements Statistic {}

  static final class Uninitialized {
    static final AtomicLong COUNT = new AtomicLong(EFFECTS.incrementAndGet());

    private Uninitialized() {}
  }

  /** Has getters as servers write them. */
  public static class Shop implements ShopMBean {
    private static final AtomicLong TOTAL = new AtomicLong(7);

    private final LongAdder adder = new LongAdder();
    private final LongAccumulator accumulator = new LongAccumulator(Long::sum, 0);
    private final ReentrantLock lock = new ReentrantLock();
    private final BlockingQueue<String> queue = new LinkedBlockingQueue<>(List.of("a", "b"));
    private final Map<String, Integer> limits = new HashMap<>(Map.of("orders", 12));
    private final Statistic statistic = new Connection(true, 5);
    private final LongSupplier lambda = EFFECTS::incrementAndGet;
    private final List<Connection> connections =
        new CopyOnWriteArrayList<>(
            List.of(new Connection(true, 1), new Connection(false, 2), new Connection(true, 4)));
    private final long[] buckets = {1, 2, 3};
    private int size = 3;
    private boolean isDirty;

    public synchronized int getField() {
      return size;
    }

    public boolean isEnabled() {
      return size > 0 && !isDirty;
    }

    public long getAtomics() {
      return TOTAL.get() - adder.sum();
    }

    public int getLocked() {
      lock.lock();
      try {
        return Math.max(queue.size(), 1);
      } finally {
        lock.unlock();
      }
    }

    public Object getDelegated() {
      return statistic.share(20);
    }

    public long getSum() {
      long sum = 0;
      for (Connection each : connections) {
        sum += each.isBusy() ? each.count() : 0;
      }
      for (long each : buckets) {
        sum += each;
      }
      return sum;
    }

    public int getLookup() {
      return switch (size) {
        case 3 -> limits.get("orders") / 5;
        default -> -1;
      };
    }

    public int getCopy() {
      return new ArrayList<>(connections).size();
    }

    public int getClone() {
      return buckets.clone().length;
    }

    public long getStream() {
      return connections.stream().count();
    }

    public long getDrained() {
      return adder.sumThenReset();
    }

    public int getWritten() {
      return size++;
    }

    public long getLambda() {
      return lambda.getAsLong();
    }

    public long getCallback() {
      return accumulator.get();
    }

    public int getWaiting() throws InterruptedException {
      return queue.take().length();
    }

    public long getEndless() {
      long sum = 0;
      while (size > 0) {
        sum++;
      }
      return sum;
    }

    public int getRecursive() {
      return size > 0 ? getRecursive() : 0;
    }

    public int getCached() {
      return isDirty ? EFFECTS.incrementAndGet() : size;
    }

    public long getUninitialized() {
      return Uninitialized.COUNT.get();
    }
  }

  @BeforeEach
  void register() throws Exception {
    name = server.registerMBean(shop, new ObjectName("shop:type=Shop")).getObjectName();
    shop.adder.add(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "getField",
        "isEnabled",
        "getAtomics",
        "getLocked",
        "getDelegated",
        "getSum",
        "getLookup"
      })
  void aPlainGetterGivesWhatACallWould(String getter) throws Exception {
    assertThat(read(getter.replaceFirst("get|is", "")))
        .isEqualTo(Shop.class.getMethod(getter).invoke(shop));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Copy",
        "Clone",
        "Stream",
        "Drained",
        "Written",
        "Lambda",
        "Callback",
        "Waiting",
        "Endless",
        "Recursive",
        "Missing"
      })
  void aGetterThatDoesMoreIsGivenUpWithoutEffect(String attribute) throws Exception {
    assertThat(read(attribute)).isSameAs(PlainAttributes.NOT_PLAIN);

    assertThat(List.of(shop.size, shop.adder.intValue(), shop.queue.size(), EFFECTS.get()))
        .containsExactly(3, 2, 2, 0);
  }

  @Test
  void aGetterThatStopsBeingPlainIsGivenUpInTime() throws Exception {
    assertThat(read("Cached")).isEqualTo(3);

    shop.isDirty = true;

    assertThat(read("Cached")).isSameAs(PlainAttributes.NOT_PLAIN);
    assertThat(EFFECTS).hasValue(0);
  }

  @Test
  void noClassIsInitialized() {
    assertThatIllegalStateException().isThrownBy(() -> read("Uninitialized"));
    assertThat(EFFECTS).hasValue(0);
  }

  @Test
  void theObjectBehindAModelMBeanIsRead() throws Exception {
    var model =
        new RequiredModelMBean(new ModelMBeanInfoSupport("Shop", "", null, null, null, null));
    model.setManagedResource(shop, "ObjectReference");
    name = server.registerMBean(model, new ObjectName("shop:type=Model")).getObjectName();

    assertThat(read("field")).isEqualTo(3);
  }

  private Object read(String attribute) throws Exception {
    return PlainAttributes.read(server, name, attribute);
  }
}
