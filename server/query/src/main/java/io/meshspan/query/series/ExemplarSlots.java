package io.meshspan.query.series;

import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.List;

/** Spreads exemplars over time: at most two in each slot, with a limit in total. */
final class ExemplarSlots {
  private static final int PER_SLOT = 2;

  private final int limit;
  private final int[] taken;
  private final TimeGrid grid;
  private int count;

  ExemplarSlots(TimeGrid grid, int limit) {
    this.limit = limit;
    this.taken = new int[Math.max(1, limit / PER_SLOT)];
    this.grid = grid;
  }

  boolean areFull() {
    return count >= limit;
  }

  boolean isFree(long epochNanos) {
    return !areFull() && grid.contains(epochNanos) && taken[slotOf(epochNanos)] < PER_SLOT;
  }

  /** Reserves room for an exemplar. Returns false if its slot or the total is full. */
  boolean take(long epochNanos) {
    boolean isFree = isFree(epochNanos);
    if (isFree) {
      taken[slotOf(epochNanos)]++;
      count++;
    }
    return isFree;
  }

  private int slotOf(long epochNanos) {
    return (int) Math.min(taken.length - 1, (epochNanos - grid.startEpochNanos()) / width());
  }

  private long width() {
    return Math.max(1, (grid.endEpochNanos() - grid.startEpochNanos()) / taken.length);
  }

  /** Returns the parts of a time range whose slots have space, newest first. */
  List<TimeRange> free(TimeRange within) {
    List<TimeRange> slots = new ArrayList<>();
    for (int slot = taken.length - 1; slot >= 0 && !areFull(); slot--) {
      long start = grid.startEpochNanos() + slot * width();
      long end = slot == taken.length - 1 ? grid.endEpochNanos() : start + width() - 1;
      if (taken[slot] < PER_SLOT && new TimeRange(start, end).overlaps(within)) {
        slots.add(
            new TimeRange(
                Math.max(start, within.startEpochNanos()), Math.min(end, within.endEpochNanos())));
      }
    }
    return slots;
  }
}
