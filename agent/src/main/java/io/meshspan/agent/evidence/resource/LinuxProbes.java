package io.meshspan.agent.evidence.resource;

import static io.meshspan.agent.evidence.resource.Probe.NONE;
import static io.meshspan.api.runtime.ShortageScope.CONTAINER;
import static io.meshspan.api.runtime.ShortageScope.HOST;
import static io.meshspan.api.runtime.ShortageScope.PROCESS;
import static io.meshspan.api.runtime.ShortageSign.ERRORS;
import static io.meshspan.api.runtime.ShortageSign.USE;
import static io.meshspan.api.runtime.ShortageSign.WAITING;

import io.meshspan.sdk.pause.Cgroups;
import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;

/** The probes of {@code /proc} and of control groups v1 and v2; see proc(5) and cgroups(7). */
final class LinuxProbes {
  final Path proc;
  private final Map<String, List<Path>> groups = new HashMap<>();
  private final int processors = Runtime.getRuntime().availableProcessors();
  private String memberships = "";
  private double limit; // found with the amount that was read last
  private long descriptors;
  private double maxDescriptors;
  private long counts;

  LinuxProbes(Path proc) {
    this.proc = proc;
  }

  List<Probe> all() {
    return List.of(
        new Probe("descriptors", USE, PROCESS, 10, 0.5, this::descriptors, () -> maxDescriptors),
        new Probe("processors", USE, PROCESS, 30, 300, this::cpuMillis, () -> 1e3 * processors),
        new Probe("processors", WAITING, PROCESS, 60, 0.1, this::runQueue, NONE),
        new Probe("swap", ERRORS, PROCESS, 60, 20, this::swapFaults, NONE),
        new Probe("page_cache", ERRORS, PROCESS, 60, 100, () -> at("self/stat", ") ", 9), NONE),
        new Probe("quota", WAITING, CONTAINER, 10, 0.25, this::throttled, NONE),
        new Probe("container_memory", USE, CONTAINER, 30, 0.8, this::memory, () -> limit),
        new Probe("container_threads", USE, CONTAINER, 30, 0.5, this::tasks, () -> limit),
        new Probe("host_memory", USE, HOST, 60, 0.8, this::hostMemory, () -> limit),
        new Probe("processors", WAITING, HOST, 60, 0.5, () -> pressure("cpu"), NONE),
        new Probe("memory", WAITING, HOST, 60, 0.1, () -> pressure("memory"), NONE),
        new Probe("disk", WAITING, HOST, 60, 0.3, () -> pressure("io"), NONE),
        new Probe("steal", WAITING, HOST, 60, 0.1, () -> at("stat", "cpu0", 7) / 100, NONE),
        new Probe("network", ERRORS, HOST, 60, 5, () -> net("snmp", "RetransSegs"), NONE),
        new Probe("packet_buffers", ERRORS, HOST, 60, 5, () -> net("snmp", "Rcvbuf"), NONE),
        new Probe("listen_queue", ERRORS, HOST, 60, 1, () -> net("netstat", "ListenOver"), NONE));
  }

  /** Looks up the process's groups, and returns whether they have changed. */
  boolean hasMoved() {
    String text = read("self/cgroup");
    String mounts = text.isEmpty() || text.equals(memberships) ? "" : read("self/mountinfo");
    if (!mounts.isEmpty()) {
      memberships = text;
      List.of("cpu", "memory", "pids").forEach(it -> groups.put(it, Cgroups.of(it, text, mounts)));
    }
    return !mounts.isEmpty();
  }

  /** Reads a file of the innermost group with a limit. The names are those of v2 and v1. */
  private String ofGroup(String controller, String max, String oldMax, String... names) {
    for (Path group : groups.getOrDefault(controller, List.of())) {
      String prefix = group + "/" + controller + ".";
      limit = number(read(prefix + max) + read(prefix + oldMax), "", 0); // a group has one of them
      if (limit < 1e18) {
        return String.join("", List.of(names).stream().map(it -> read(prefix + it)).toList());
      }
    }
    return "";
  }

  private double throttled() {
    String text = ofGroup("cpu", "max", "cfs_quota_us", "max", "cfs_period_us", "stat");
    double period = number(text, "", text.contains("throttled_usec") ? 1 : 0);
    return number(text, "nr_throttled", 0) * period / 1e6;
  }

  private double memory() {
    String text = ofGroup("memory", "max", "limit_in_bytes", "current", "usage_in_bytes", "stat");
    String line = text.contains("\ntotal_") ? "\ntotal_" : "\n";
    double cache = number(text, line + "active_file", 0) + number(text, line + "inactive_file", 0);
    return number(text, "", 0) - cache;
  }

  private double tasks() {
    return number(ofGroup("pids", "max", "max", "current"), "", 0);
  }

  /** Linux 6.2 tells the count as a size. Listing is dear, so a long list is read less often. */
  private double descriptors() {
    File folder = proc.resolve("self/fd").toFile();
    long size = folder.length();
    String[] names = size == 0 && counts++ % (1 + descriptors / 500) == 0 ? folder.list() : null;
    descriptors = size > 0 ? size : names == null ? descriptors : names.length;
    limit = at("self/limits", "Max open files", 0);
    boolean isExhausted = Double.isNaN(limit); // none is left to open that file
    maxDescriptors = !isExhausted ? limit : size > 0 ? (double) size : maxDescriptors;
    return isExhausted ? maxDescriptors : (double) descriptors;
  }

  private double cpuMillis() {
    String stat = read("self/stat");
    return 10 * (number(stat, ") ", 11) + number(stat, ") ", 12));
  }

  /** How long this thread was ready to run. That of a stopped process is not. */
  private double runQueue() {
    return at("thread-self/schedstat", "", 1) / 1e9;
  }

  private double swapFaults() {
    return at("self/status", "VmSwap:", 0) > 32_000 ? at("self/stat", ") ", 9) : Double.NaN;
  }

  private double hostMemory() {
    String text = read("meminfo");
    limit = 1024 * number(text, "MemTotal:", 0);
    return limit - 1024 * number(text, "MemAvailable:", 0);
  }

  private double pressure(String resource) {
    return at("pressure/" + resource, "total=", 0) / 1e6;
  }

  private double net(String file, String title) {
    String table = read("net/" + file);
    int at = Math.max(0, table.indexOf(title));
    int column = table.substring(table.lastIndexOf('\n', at) + 1, at).split(" ", -1).length - 1;
    return number(table.substring(at), "\n", column);
  }

  private double at(String file, String key, int skipped) {
    return number(read(file), key, skipped);
  }

  String read(String file) {
    return Cgroups.read(proc.resolve(file));
  }

  /** The number that follows the first match of a key and some other words, or NaN. */
  static double number(String text, String key, int skipped) {
    int at = text.indexOf(key);
    var words = new StringTokenizer(at < 0 ? "" : text.substring(at + key.length()));
    String word = "-";
    for (int i = 0; i <= skipped; i++) {
      word = words.hasMoreTokens() ? words.nextToken() : "-";
    }
    return Character.isDigit(word.charAt(0)) ? Double.parseDouble(word) : Double.NaN;
  }
}
