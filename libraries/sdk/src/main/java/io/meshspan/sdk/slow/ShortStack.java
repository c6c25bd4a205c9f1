package io.meshspan.sdk.slow;

import io.meshspan.api.runtime.ActivityType;
import io.meshspan.sdk.slow.ApplicationCode.Origin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * A classified and shortened stack. It is kept as text, since a frame refers to its class.
 *
 * @param function the application's innermost method
 */
record ShortStack(ActivityType type, String function, String text) {
  /** The stack of a thread that waits for work, although a span was left current on it. */
  static final ShortStack IDLE = new ShortStack(ActivityType.NO_THREAD, "", "");

  private static final int MAX_LENGTH = 2_000;

  /** How many frames are kept at the top, and on each side of a library's border. */
  private static final int CONTEXT_FRAMES = 2;

  /** How far below the JDK's frames a pool's method is looked for. */
  private static final int POOL_FRAMES = 4;

  private static final Set<String> AWAITS_WORK =
      Set.of("getTask", "awaitWork", "takeTask", "idleJobPoll");
  private static final List<String> BORROWS =
      List.of("borrow", "lease", "getConnection", "getPoolEntry");
  private static final List<String> SOCKETS =
      List.of("Socket", "InetAddress", "Selector", "HttpClient");
  private static final List<String> FILES = List.of("File", "NativeDispatcher", "MappedMemory");

  static ShortStack of(ThreadReader.Dump dump, ApplicationCode code) {
    List<StackTraceElement> frames = new ArrayList<>();
    List<Origin> origins = new ArrayList<>();
    for (StackTraceElement frame : dump.frames()) {
      Origin origin = code.originOf(frame);
      if (origin != Origin.GENERATED) {
        frames.add(frame);
        // A servlet filter surrounds every request, so it explains only its own work.
        boolean surrounds =
            frame.getMethodName().startsWith("doFilter")
                && frames.size() > 1
                && frames.get(frames.size() - 2).getMethodName().startsWith("doFilter");
        origins.add(surrounds ? Origin.LIBRARY : origin);
      }
    }
    if (frames.isEmpty()) {
      return IDLE;
    }
    int caller = 0; // of the JDK
    while (caller < frames.size() && origins.get(caller) == Origin.JDK) {
      caller++;
    }
    Origin own = Collections.max(origins);
    int method = origins.indexOf(own);
    ActivityType type = classify(dump.state().type(), frames, caller);
    if (type == ActivityType.NO_THREAD) {
      return IDLE;
    }
    StringBuilder text = new StringBuilder();
    boolean wasKept = true;
    for (int i = 0; i < frames.size() && text.length() < MAX_LENGTH; i++) {
      boolean isKept =
          i < CONTEXT_FRAMES
              || Math.abs(i - caller) < CONTEXT_FRAMES
              || (i < method ? i >= method - CONTEXT_FRAMES : origins.get(i) == own);
      if (isKept) {
        text.append("at ").append(name(frames.get(i))).append(source(frames.get(i)));
      } else if (wasKept) {
        text.append("...\n");
      }
      wasKept = isKept;
    }
    return new ShortStack(type, name(frames.get(method)), text.toString().strip());
  }

  private static ActivityType classify(
      ActivityType state, List<StackTraceElement> frames, int caller) {
    StackTraceElement top = frames.get(0);
    // The state of a virtual thread does not tell whether it is in native code.
    if (state == ActivityType.LOCK
        || state == ActivityType.NO_CPU
        || (state == ActivityType.CPU && !top.isNativeMethod())) {
      return state;
    }
    for (StackTraceElement frame : frames.subList(0, caller)) {
      if (containsAny(frame.getClassName(), SOCKETS)) {
        boolean isEventLoop =
            caller < frames.size() && frames.get(caller).getClassName().contains("netty.channel");
        return isEventLoop && frame.getClassName().contains("Selector")
            ? ActivityType.NO_THREAD
            : ActivityType.SOCKET;
      }
      if (state != ActivityType.WAIT && containsAny(frame.getClassName(), FILES)) {
        return ActivityType.FILE;
      }
    }
    if (state != ActivityType.WAIT) {
      return top.getClassName().startsWith("java.util.zip.") ? ActivityType.CPU : state;
    }
    for (StackTraceElement frame :
        frames.subList(0, Math.min(frames.size(), caller + POOL_FRAMES))) {
      String type = frame.getClassName();
      String method = frame.getMethodName();
      if (AWAITS_WORK.contains(method) && (type.contains("Pool") || type.contains("Executor"))) {
        return ActivityType.NO_THREAD;
      }
      if (type.equals("java.lang.Thread") && method.startsWith("sleep")) {
        return ActivityType.SLEEP;
      }
      if (type.endsWith(".Semaphore")
          || type.contains(".pool")
          || BORROWS.stream().anyMatch(method::startsWith)) {
        return ActivityType.POOL;
      }
    }
    return state;
  }

  private static boolean containsAny(String text, List<String> words) {
    for (String word : words) {
      if (text.contains(word)) {
        return true;
      }
    }
    return false;
  }

  private static String name(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }

  private static String source(StackTraceElement frame) {
    if (frame.getLineNumber() >= 0 && frame.getFileName() != null) {
      return "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")\n";
    }
    return frame.isNativeMethod() ? "(Native Method)\n" : "(Unknown Source)\n";
  }
}
