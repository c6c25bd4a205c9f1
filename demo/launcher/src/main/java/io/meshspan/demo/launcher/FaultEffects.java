package io.meshspan.demo.launcher;

import java.util.List;

/** The faults of one system. {@link FaultInjector} itself kills and pauses processes. */
interface FaultEffects {
  /** The kinds that the system supports. */
  List<FaultKind> kinds();

  String description(FaultKind kind);

  /** What the traces show while the fault is active. */
  String symptoms(FaultKind kind);

  /**
   * Throws a {@code UserErrorException} if the fault's target, which exists, does not support it.
   */
  default void check(Fault fault) {}

  /**
   * Starts or ends a fault that is not a signal.
   *
   * @param active all faults that apply from now on; the fault starts if it is among them
   */
  void apply(Fault fault, List<Fault> active);

  /** Whether the fault has met an operation since the last call. */
  default boolean takeEffect(Fault fault) {
    return true;
  }
}
