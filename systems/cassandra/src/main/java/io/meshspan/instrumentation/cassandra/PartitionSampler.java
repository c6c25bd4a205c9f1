package io.meshspan.instrumentation.cassandra;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Finds the busiest partition in a random sample of the node's reads and writes. Cassandra's own
 * sampler has one user at a time, so starting it would break {@code nodetool toppartitions}. Any
 * thread may add samples; one at a time drains them.
 */
final class PartitionSampler {
  private static final int WANTED_SAMPLES = 256;
  private static final int MAX_SAMPLES = 4 * WANTED_SAMPLES;

  /** Fewer samples of a partition may be chance. */
  private static final int MIN_SAMPLES = 32;

  private record Sample(String keyspace, String table, Object token) {}

  /** The busiest partition, its requests a second, and those of the node. */
  record Load(String table, String token, double rate, double totalRate) {
    static final Load EVEN = new Load("", "", 0, 0);
  }

  private final Supplier<RandomGenerator> random;
  private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
  private final AtomicLong offered = new AtomicLong();

  /** One of this many requests is sampled; 0 until the first window begins. */
  private volatile int stride;

  private long drainedAt;

  PartitionSampler(Supplier<RandomGenerator> random) {
    this.random = random;
  }

  boolean shouldSample() {
    int current = stride;
    return current > 0 && random.get().nextInt(current) == 0;
  }

  void add(String keyspace, String table, Object token) {
    if (offered.incrementAndGet() <= MAX_SAMPLES) {
      samples.add(new Sample(keyspace, table, token));
    }
  }

  /** Ends a window. Returns {@link Load#EVEN} unless a partition had a quarter of its requests. */
  Load drain(long now) {
    Map<Sample, Integer> counts = new HashMap<>();
    int kept = 0;
    for (Sample each = samples.poll(); each != null; each = samples.poll(), kept++) {
      counts.merge(each, 1, Integer::sum);
    }
    long requests = offered.getAndSet(0) * stride;
    double totalRate = requests * 1e9 / (now - drainedAt);
    drainedAt = now;
    stride = (int) Math.min(1 << 16, 1 + requests / WANTED_SAMPLES);
    if (kept == 0) {
      return Load.EVEN;
    }
    Map.Entry<Sample, Integer> top =
        Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
    Sample busiest = top.getKey();
    return top.getValue() < Math.max(MIN_SAMPLES, kept / 4)
        ? Load.EVEN
        : new Load(
            busiest.keyspace + "." + busiest.table,
            busiest.token.toString(),
            totalRate * top.getValue() / kept,
            totalRate);
  }
}
