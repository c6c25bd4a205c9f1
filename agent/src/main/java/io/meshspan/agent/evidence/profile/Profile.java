package io.meshspan.agent.evidence.profile;

import java.util.List;
import java.util.Set;

/**
 * The section {@code agent} of a {@code system.yaml}.
 *
 * @param service the {@code service.name} of a JVM with one of the main classes; may be ""
 * @param mbeans the server's own MBeans
 * @param labels the keys of those MBeans whose values may be sent
 * @param ignored MBeans that are read only for one of the counters
 */
public record Profile(
    String service,
    List<String> mainClasses,
    List<MBeanPattern> mbeans,
    Set<String> labels,
    List<MBeanPattern> ignored,
    List<CounterSpec> counters,
    List<HookSpec> hooks) {}
