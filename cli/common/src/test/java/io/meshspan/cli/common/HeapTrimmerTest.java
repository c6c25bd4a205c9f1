package io.meshspan.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

final class HeapTrimmerTest {
  private final HotSpotDiagnosticMXBean jvm =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

  @Test
  void keepsOptionsOfTheUser() {
    jvm.setVMOption("MaxHeapFreeRatio", "90");
    HeapTrimmer.enable();
    assertThat(valueOf("MaxHeapFreeRatio")).isEqualTo("90");
    assertThat(valueOf("G1PeriodicGCInterval")).isEqualTo("30000");
  }

  private String valueOf(String option) {
    return jvm.getVMOption(option).getValue();
  }
}
