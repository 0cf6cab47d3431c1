package dev.lanekeeper.localbroker;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Makes the JVM release unused memory; by default the heap may grow to a quarter of the physical
 * memory. Uses the flags that HotSpot can change at runtime.
 */
final class HeapTuning {
  /**
   * The flags in the order in which they are set. {@code MinHeapFreeRatio} is lowered first,
   * because it must never exceed {@code MaxHeapFreeRatio}.
   */
  private static final List<Flag> FLAGS =
      List.of(
          new Flag("MinHeapFreeRatio", "10"),
          new Flag("MaxHeapFreeRatio", "30"),
          new Flag("G1PeriodicGCInterval", "5000"));

  private record Flag(String name, String value) {}

  private HeapTuning() {}

  static void apply() {
    HotSpotDiagnosticMXBean diagnostics =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    for (Flag flag : FLAGS) {
      try {
        diagnostics.setVMOption(flag.name(), flag.value());
      } catch (IllegalArgumentException e) {
        System.err.println("local-broker: the heap may grow: " + e.getMessage());
      }
    }
  }
}
