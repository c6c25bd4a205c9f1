package io.meshspan.mesh.learning;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The latest examples of one node: most for training, the rest held out for evaluation. They are
 * split by time, in blocks of seconds. Consecutive examples are so similar that a random split
 * would evaluate the model on data that it has nearly seen. Thread-safe.
 */
final class ExampleBuffer {
  private static final int MAX_TRAINING = 640;
  private static final int MAX_HELD_OUT = 240;
  private static final long BLOCK_MILLIS = 3_000;
  private static final int BLOCKS_PER_HELD_OUT = 5;

  private final Deque<TrainingExample> forTraining = new ArrayDeque<>();
  private final Deque<TrainingExample> heldOut = new ArrayDeque<>();

  synchronized void add(TrainingExample example, long epochMillis) {
    if (epochMillis / BLOCK_MILLIS % BLOCKS_PER_HELD_OUT == 0) {
      add(example, heldOut, MAX_HELD_OUT);
    } else {
      add(example, forTraining, MAX_TRAINING);
    }
  }

  private static void add(TrainingExample example, Deque<TrainingExample> part, int max) {
    if (part.size() == max) {
      part.removeFirst();
    }
    part.addLast(example);
  }

  synchronized List<TrainingExample> forTraining() {
    return List.copyOf(forTraining);
  }

  synchronized List<TrainingExample> heldOut() {
    return List.copyOf(heldOut);
  }
}
