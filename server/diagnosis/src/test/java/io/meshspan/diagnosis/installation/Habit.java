package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Part.DAY;
import static io.meshspan.diagnosis.installation.Part.HOUR;

import java.util.stream.IntStream;

/**
 * How the clients of a topic behave. Those from {@link #CHECKPOINTS} to {@link #CRON_JOB} follow
 * the real clients in the recording {@code kafka-habits}.
 *
 * <p>Each is a function of the clients' own time, in seconds. Amounts are seconds of average
 * traffic.
 */
enum Habit {
  AUTO_COMMIT(5),
  AUTOSCALING(5) {
    @Override
    int members(int time) {
      return 1 + Math.abs(time % HOUR / 300 - 6);
    }
  },
  SINK_CONNECTOR(60),
  CHECKPOINTS(150) {
    @Override
    int members(int time) {
      return 0;
    }
  },
  /** Its producer has one transaction for each checkpoint. */
  AFTER_CHECKPOINTS(180) {
    @Override
    double stable(int time) {
      return written(time - time % 180);
    }

    @Override
    int committedAt(int time) {
      return time - Math.max(0, time % 180 - 22);
    }

    @Override
    double committed(int time) {
      return written(time - time % 180 - 180 + Math.min(180, time % 180 * 180 / 22));
    }
  },
  /** Every third file is closed early. */
  RARE_COMMITS(165) {
    @Override
    int committedAt(int time) {
      return time - time % 350 % 165;
    }
  },
  /** Each hour has one committed and two aborted transactions, which retention then deletes. */
  ABORTED_TAIL(HOUR) {
    @Override
    double written(int time) {
      return readable(time) + 6 * Math.min(2, time % HOUR / 40);
    }

    @Override
    double readable(int time) {
      return 20.0 * Math.floorDiv(time, HOUR);
    }

    @Override
    double deleted(int time) {
      return written(time - HOUR / 2);
    }
  },
  /** The records are older than the retention. */
  BACKFILL(45) {
    @Override
    double deleted(int time) {
      return written(time - time % 300);
    }
  },
  /** A job without members, which also has old offsets of another topic. */
  DROPPED_TOPIC(30) {
    @Override
    int members(int time) {
      return 0;
    }
  },
  CRON_JOB(900, 25),
  NIGHTLY_JOB(DAY, 1_200),
  /** A short run under a new name each time. */
  THROWAWAY(4 * HOUR, 20),
  OFFICE_HOURS(5) {
    @Override
    int members(int time) {
      return time % DAY >= 7 * HOUR && time % DAY < 17 * HOUR ? 2 : 0;
    }

    @Override
    int committedAt(int time) {
      return members(time) > 0 ? time : time - (time - 17 * HOUR) % DAY;
    }
  },
  /** For ten minutes, records arrive faster than they are read. */
  NIGHTLY_IMPORT(5) {
    @Override
    double written(int time) {
      return super.written(time) + imported(time, 10);
    }

    @Override
    double committed(int time) {
      return super.written(time) + imported(time, 6);
    }
  },
  /** Reads each record a quarter of an hour late, as from a topic of retries. */
  FIXED_DELAY(5) {
    @Override
    double committed(int time) {
      return written(time - 900);
    }
  };

  /** The traffic since midnight. Noon has nine times the rate of the night. */
  private static final double[] TRAFFIC =
      IntStream.range(0, DAY)
          .mapToDouble(
              second -> second - 0.4 * DAY / Math.PI * Math.sin(2 * Math.PI * second / DAY))
          .toArray();

  /** The seconds between two commits, or between two runs of a job. */
  final int period;

  /** The length of a job's run; 0 for other clients. */
  private final int run;

  Habit(int period) {
    this(period, 0);
  }

  Habit(int period, int run) {
    this.period = period;
    this.run = run;
  }

  private static int imported(int time, int rate) {
    return time / DAY * 6_000 + Math.min(6_000, time % DAY * rate);
  }

  double written(int time) {
    return time - time % DAY + TRAFFIC[time % DAY];
  }

  double stable(int time) {
    return written(time);
  }

  double readable(int time) {
    return written(time);
  }

  double deleted(int time) {
    return written(time - time % HOUR - 3 * DAY);
  }

  int members(int time) {
    return run == 0 || time % period < run ? 2 : 0;
  }

  int committedAt(int time) {
    return time - Math.max(0, time % period - run);
  }

  double committed(int time) {
    int left = run == 0 ? 0 : Math.max(0, run - time % period) * (period - run) / run;
    return written(committedAt(time) - left);
  }
}
