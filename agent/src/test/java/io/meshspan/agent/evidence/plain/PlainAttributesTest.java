package io.meshspan.agent.evidence.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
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
import javax.management.StandardMBean;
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

  interface Rounded extends Statistic {
    @Override
    default double share(long total) {
      return -1;
    }
  }

  record Estimate(long count) implements Statistic, Rounded {}

  @SuppressWarnings("serial")
  static final class SpillingQueue extends LinkedBlockingQueue<String> {
    @Override
    public synchronized int size() {
      return super.size() + 5;
    }
  }

  @SuppressWarnings("serial")
  static final class NamedQueue extends LinkedBlockingQueue<String> {
    int waiting() {
      return super.size() + 1;
    }
  }

  @SuppressWarnings("serial")
  static final class CountingAdder extends LongAdder {
    @Override
    public long sum() {
      return EFFECTS.incrementAndGet();
    }
  }

  @SuppressWarnings("serial")
  static final class CountingMap extends ConcurrentHashMap<String, Integer> {
    @Override
    public int size() {
      return EFFECTS.incrementAndGet();
    }

    @Override
    public Integer get(Object key) {
      return super.get(key);
    }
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
    private final Statistic estimate = new Estimate(5);
    private final SpillingQueue spilling = new SpillingQueue();
    private final NamedQueue named = new NamedQueue();
    private final LongAdder countingAdder = new CountingAdder();
    private final CountingMap countingMap = new CountingMap();
    private final Set<String> countingKeys = countingMap.keySet();
    private final Collection<Integer> countingValues = countingMap.values();
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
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

    public double getSpecificDefault() {
      return estimate.share(20);
    }

    public int getInherited() {
      return named.waiting() + named.size() + keys.size();
    }

    public LongAdder getAdder() {
      return adder;
    }

    public int getSuper() {
      return spilling.size();
    }

    public Integer getSuperWithArgument() {
      return countingMap.get("orders");
    }

    public int getAdderCallback() {
      return countingAdder.intValue();
    }

    public int getKeysCallback() {
      return countingKeys.size();
    }

    public int getValuesCallback() {
      return countingValues.size();
    }

    public Number getComputedNumber() {
      return countingAdder;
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
        "getLookup",
        "getSpecificDefault",
        "getInherited"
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
        "Missing",
        "Super",
        "SuperWithArgument",
        "AdderCallback",
        "KeysCallback",
        "ValuesCallback",
        "ComputedNumber"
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
  void aReturnedCounterIsRead() throws Exception {
    assertThat(read("Adder")).isEqualTo(2.0);
  }

  @Test
  void aWrapperThatComputesItsObjectIsNotAsked() throws Exception {
    var wrapper =
        new StandardMBean(shop, ShopMBean.class) {
          @Override
          public Object getImplementation() {
            return shop.size++ > 0 ? shop : null;
          }
        };
    name = server.registerMBean(wrapper, new ObjectName("shop:type=Wrapper")).getObjectName();
    shop.size = 3;

    assertThat(read("Field")).isSameAs(PlainAttributes.NOT_PLAIN);
    assertThat(shop.size).isEqualTo(3);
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
