package io.meshspan.store.clickhouse;

import io.meshspan.store.TraceIdSample;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The column {@code tier}, which is in the primary key and keeps the spans of small {@link
 * TraceIdSample}s together. A sample is then read without the other spans.
 */
final class SampleTiers {
  /** A trace's tier is the index of the smallest of these samples that contains it. */
  private static final List<TraceIdSample> SAMPLES =
      LongStream.of(1, 16, 64, 256, 1_024, 16_384).mapToObj(TraceIdSample::new).toList();

  /** The largest sample that is cheaper to read than all spans. */
  static final TraceIdSample LARGEST = SAMPLES.get(1);

  private SampleTiers() {}

  static int of(TraceId id) {
    int tier = 0;
    while (tier + 1 < SAMPLES.size() && SAMPLES.get(tier + 1).contains(id)) {
      tier++;
    }
    return tier;
  }

  /** Returns a condition that selects the spans of a sample. */
  static String where(TraceIdSample sample) {
    if (sample.isAll()) {
      return "1";
    }
    long tier = SAMPLES.stream().filter(each -> each.oneIn() <= sample.oneIn()).count() - 1;
    return "tier >= "
        + tier
        + (SAMPLES.contains(sample)
            ? ""
            : " AND reinterpretAsUInt64(trace_low) * "
                + Long.toUnsignedString(TraceIdSample.MULTIPLIER)
                + " <= "
                + sample.maxHash());
  }
}
