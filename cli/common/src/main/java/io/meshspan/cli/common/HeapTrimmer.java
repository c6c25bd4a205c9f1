package io.meshspan.cli.common;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption.Origin;
import java.lang.management.ManagementFactory;

/** Makes the JVM return unused heap to the operating system, which an idle JVM never does. */
public final class HeapTrimmer {
  private HeapTrimmer() {}

  /** Idempotent. Does not change JVM options that the user has set. */
  public static void enable() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    if (jvm == null) {
      return; // not a HotSpot JVM
    }
    // With a lower ratio, G1 marks the heap continuously while spans are received.
    set(jvm, "MaxHeapFreeRatio", 60);
    set(jvm, "G1PeriodicGCInterval", 30_000); // milliseconds
  }

  private static void set(HotSpotDiagnosticMXBean jvm, String option, int value) {
    try {
      if (jvm.getVMOption(option).getOrigin() == Origin.DEFAULT) {
        jvm.setVMOption(option, String.valueOf(value));
      }
    } catch (IllegalArgumentException e) {
      // The JVM lacks the option, or the value conflicts with one that the user has set.
    }
  }
}
