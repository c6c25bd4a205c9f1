package io.meshspan.diagnosis.installation;

import io.meshspan.store.model.AttributeValue;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A simulated topic, whose partitions get unequal shares.
 *
 * @param lateness the seconds by which its clients' schedule follows the clock
 */
record Topic(Habit habit, int rate, int lateness, List<AttributeValue> partitions) {
  /** The clients have been running for this long. */
  private static final int HISTORY = 28 * Part.DAY;

  private static final List<Habit> HABITS = List.of(Habit.values());

  /** Every other topic has plain consumers. */
  static Topic draw(int index, Random random) {
    Habit habit = index % 2 == 0 ? Habit.AUTO_COMMIT : HABITS.get(index / 2 % HABITS.size());
    int size = index % 100 == 0 ? 24 : 1 + random.nextInt(4);
    return new Topic(
        habit,
        1 << random.nextInt(9),
        1_200 + random.nextInt(2 * Part.HOUR),
        IntStream.range(0, size)
            .mapToObj(each -> Spans.value("topic" + index + "-" + each))
            .toList());
  }

  int timeAt(int second) {
    return HISTORY + second - lateness;
  }

  void addOffsets(double amount, List<Long> column) {
    for (int i = 0; i < partitions.size(); i++) {
      column.add(offset(i, amount));
    }
  }

  long offset(int partition, double amount) {
    return (long) (amount * rate / (1 + partition % 3));
  }
}
