package io.meshspan.agent.evidence.resource;

import java.util.ArrayList;
import java.util.List;

/** Detects steady growth at any pace, as five rises of 2 % or more without a fall, rest or jump. */
final class Growth {
  private static final int RISES = 5;

  /** If one rise has this share of the growth, the others are chance. */
  private static final double JUMP = 0.8;

  private final List<Mark> marks = new ArrayList<>();

  private record Mark(double value, double at) {}

  /** Returns the growth a second, or 0 if it is not steady. */
  double add(double value, double now) {
    double last = marks.isEmpty() ? -1 : marks.get(marks.size() - 1).value();
    if (value < 0.95 * last) {
      marks.clear();
    } else if (value > 1.02 * last) {
      marks.add(new Mark(value, now));
      marks.subList(0, Math.max(0, marks.size() - RISES - 1)).clear();
    }
    if (marks.size() <= RISES) {
      return 0;
    }
    double rest = now - marks.get(RISES).at();
    double step = 0;
    for (int i = 0; i < RISES; i++) {
      rest = Math.max(rest, marks.get(i + 1).at() - marks.get(i).at());
      step = Math.max(step, marks.get(i + 1).value() - marks.get(i).value());
    }
    double growth = value - marks.get(0).value();
    return rest > 0.35 * (now - since()) || step > JUMP * growth ? 0 : growth / (now - since());
  }

  double since() {
    return marks.get(0).at();
  }
}
