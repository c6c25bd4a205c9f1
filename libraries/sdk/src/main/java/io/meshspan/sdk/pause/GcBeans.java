package io.meshspan.sdk.pause;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Reads collections from the JVM's beans. Times come from their counters, which are up to date when
 * a pause ends. Causes come from notifications, which arrive later, and only with the module {@code
 * jdk.management}.
 */
final class GcBeans implements GcActivity, NotificationListener {
  private static final String COLLECTION = "com.sun.management.gc.notification";
  private static final int MAX_RECENT = 64;

  /** Counters and notifications are both rounded to milliseconds. */
  private static final long ROUNDING = MILLISECONDS.toNanos(2);

  private final List<GarbageCollectorMXBean> beans;
  private final long[] millis;
  private final Deque<Notified> recent = new ArrayDeque<>();

  private record Notified(String collector, String cause, long duration, long at) {}

  private GcBeans(List<GarbageCollectorMXBean> beans) {
    this.beans = beans;
    this.millis = new long[beans.size()];
  }

  static GcActivity open() {
    List<GarbageCollectorMXBean> beans = new ArrayList<>();
    for (GarbageCollectorMXBean bean : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (stopsTheWorld(bean.getName())) {
        beans.add(bean);
      }
    }
    GcBeans activity = new GcBeans(beans);
    for (GarbageCollectorMXBean bean : beans) {
      if (bean instanceof NotificationEmitter emitter) {
        emitter.addNotificationListener(activity, null, null);
      }
    }
    var unused = activity.takeTimes();
    return activity;
  }

  /**
   * ZGC and Shenandoah have beans for their concurrent cycles beside those for their pauses. "G1
   * Concurrent GC" counts only the pauses of a cycle, remark and cleanup.
   */
  private static boolean stopsTheWorld(String collector) {
    return !collector.endsWith(" Cycles");
  }

  @Override
  public boolean hasTimes() {
    for (int i = 0; i < millis.length; i++) {
      if (beans.get(i).getCollectionTime() > millis[i]) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Map<String, Long> takeTimes() {
    Map<String, Long> times = new HashMap<>();
    for (int i = 0; i < millis.length; i++) {
      long total = beans.get(i).getCollectionTime();
      if (total >= 0) {
        times.put(beans.get(i).getName(), MILLISECONDS.toNanos(total - millis[i]));
        millis[i] = total;
      }
    }
    return times;
  }

  @Override
  public void handleNotification(Notification notification, Object handback) {
    if (notification.getType().equals(COLLECTION)
        && notification.getUserData() instanceof CompositeData data
        && data.get("gcName") instanceof String collector
        && data.get("gcCause") instanceof String cause
        && data.get("gcInfo") instanceof CompositeData info
        && info.get("duration") instanceof Long duration) {
      add(new Notified(collector, cause, MILLISECONDS.toNanos(duration), System.nanoTime()));
    }
  }

  private synchronized void add(Notified collection) {
    if (recent.size() == MAX_RECENT) {
      recent.removeFirst();
    }
    recent.addLast(collection);
  }

  @Override
  public synchronized Optional<String> cause(String collector, Pause pause) {
    long longest = pause.collections().get(collector) + ROUNDING;
    return recent.stream()
        .filter(each -> each.collector.equals(collector) && each.duration <= longest)
        .filter(each -> each.at - pause.start() >= 0)
        .max(Comparator.comparingLong(Notified::duration))
        .map(Notified::cause);
  }

  @Override
  public void close() {
    for (GarbageCollectorMXBean bean : beans) {
      if (bean instanceof NotificationEmitter emitter) {
        try {
          emitter.removeNotificationListener(this);
        } catch (ListenerNotFoundException e) {
          // Closed before.
        }
      }
    }
  }
}
