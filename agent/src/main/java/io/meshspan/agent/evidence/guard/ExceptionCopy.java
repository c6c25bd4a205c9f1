package io.meshspan.agent.evidence.guard;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.security.PrivilegedAction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The unfiltered description of an exception and its causes, without suppressed exceptions. It is
 * small, and keeps no object of the application alive. Making it runs none of the application's
 * code, so what overridden methods would tell is added later, by {@link #complete}. Thread-safe.
 */
public final class ExceptionCopy {
  private static final int MAX_DEPTH = 64;
  private static final int MAX_CAUSES = 4;
  private static final int MAX_FRAMES = 12;

  /** Of a long text, both ends are kept. The joint matches no word or name of the filter. */
  private static final int MAX_LENGTH = 2000;

  private static final int HEAD_LENGTH = 1500;
  private static final String JOINT = "x0x";

  private static final List<String> RUNTIME_PACKAGES =
      List.of("java.", "javax.", "jdk.", "sun.", "scala.", "kotlin.");
  private static final StackTraceElement[] NO_FRAMES = {};
  private static final Overridable MESSAGE = new Overridable("getMessage");
  private static final Overridable CAUSE = new Overridable("getCause");
  private static final Overridable STACK = new Overridable("getStackTrace");
  private static final ErrorCodes CODES = new ErrorCodes();

  private final GuardedCalls calls;
  private volatile List<Cause> causes;
  private volatile Reference<Throwable> original; // null once there is nothing to add
  private String callee; // the first class with an overridden method

  /**
   * One exception of the chain. A missing message is "".
   *
   * @param codes its {@link ErrorCodes}
   * @param origin its innermost frame outside the JDK and the languages' libraries; may be null
   */
  public record Cause(
      String type,
      Reference<ClassLoader> weakLoader,
      String message,
      List<String> codes,
      List<StackTraceElement> frames,
      StackTraceElement origin) {

    /** The loader of its class; null for the JDK's, and after an undeployment. */
    public ClassLoader loader() {
      return weakLoader.get();
    }
  }

  ExceptionCopy(Throwable thrown, GuardedCalls calls) {
    this.calls = calls;
    causes = copy(thrown, false);
    original = callee == null ? null : new WeakReference<>(thrown);
  }

  /** The exception and its innermost causes, with the root cause last, as far as they are known. */
  public List<Cause> causes() {
    return causes;
  }

  /** The codes of the innermost cause that has any, as far as they are known. */
  public List<String> codes() {
    List<String> codes = List.of();
    for (Cause cause : causes) {
      codes = cause.codes().isEmpty() ? codes : cause.codes();
    }
    return codes;
  }

  /** Null if there is nothing to add. */
  String overridingClass() {
    return callee;
  }

  /**
   * Asks the overridden methods, once and within the budget, if the exception still exists. May
   * take a second, so it is not for the application's threads.
   */
  public ExceptionCopy complete() {
    Reference<Throwable> reference = original;
    if (reference != null && !reference.refersTo(null)) {
      // Only the call itself holds it: the application may need its memory while a thread starts.
      List<Cause> all = calls.call(CallKind.EXCEPTION, callee, () -> copy(reference.get(), true));
      causes = all == null || all.isEmpty() ? causes : all;
    }
    original = null;
    return this;
  }

  /** Shortens a text that is kept for a while. */
  public static String shorten(String text) {
    return text.length() <= MAX_LENGTH
        ? text
        : text.substring(0, HEAD_LENGTH)
            + JOINT
            + text.substring(text.length() - (MAX_LENGTH - HEAD_LENGTH - JOINT.length()));
  }

  private List<Cause> copy(Throwable thrown, boolean isGuarded) {
    List<Throwable> chain = new ArrayList<>();
    Throwable next = thrown;
    while (next != null && chain.size() < MAX_DEPTH && !contains(chain, next)) {
      chain.add(next);
      next = mayCall(next, CAUSE.isJdkCode(next), isGuarded) ? orNull(next::getCause) : null;
    }
    List<Cause> copies = new ArrayList<>();
    for (int i = 0; i < chain.size(); i++) {
      if (i == 0 || i > chain.size() - MAX_CAUSES) {
        copies.add(copyOne(chain.get(i), i == chain.size() - 1, isGuarded));
      }
    }
    return copies;
  }

  private Cause copyOne(Throwable thrown, boolean isRoot, boolean isGuarded) {
    // Some of the JDK's exceptions ask their cause, or a method that a subclass may override.
    boolean isPlain =
        MESSAGE.implementer(thrown) == Throwable.class
            || (isRoot && Overridable.isOfJdk(thrown.getClass()));
    String message = mayCall(thrown, isPlain, isGuarded) ? orNull(thrown::getMessage) : null;
    StackTraceElement[] stack =
        mayCall(thrown, STACK.isJdkCode(thrown), isGuarded) ? orNull(thrown::getStackTrace) : null;
    List<StackTraceElement> frames = new ArrayList<>();
    StackTraceElement origin = null;
    for (StackTraceElement frame : stack == null ? NO_FRAMES : stack) {
      if (frame != null && frames.size() < MAX_FRAMES) {
        frames.add(frame);
      }
      origin = origin == null && frame != null && !isOfRuntime(frame) ? frame : origin;
    }
    String text = message == null ? "" : shorten(message);
    List<String> codes =
        thrown instanceof VirtualMachineError
            ? null // the heap or the stack may be full
            : orNull(
                () -> CODES.of(thrown, text, isJdkCode -> mayCall(thrown, isJdkCode, isGuarded)));
    return new Cause(
        thrown.getClass().getName(),
        new WeakReference<>(loaderOf(thrown.getClass())),
        text,
        codes == null ? List.of() : codes,
        frames,
        origin);
  }

  private boolean mayCall(Throwable thrown, boolean isPlain, boolean isGuarded) {
    if (!isPlain && callee == null) {
      callee = thrown.getClass().getName();
    }
    return isPlain || isGuarded;
  }

  /** Under a security manager, the agent needs the permission, and not the code that logs. */
  @SuppressWarnings("removal")
  private static ClassLoader loaderOf(Class<?> type) {
    try {
      PrivilegedAction<ClassLoader> action = type::getClassLoader;
      return Runtime.version().feature() < 24
          ? java.security.AccessController.doPrivileged(action)
          : action.run();
    } catch (SecurityException e) {
      return null;
    }
  }

  private static boolean isOfRuntime(StackTraceElement frame) {
    for (String prefix : RUNTIME_PACKAGES) {
      if (frame.getClassName().startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("ReferenceEquality") // equals is the application's code
  private static boolean contains(List<Throwable> chain, Throwable thrown) {
    for (Throwable each : chain) {
      if (each == thrown) {
        return true;
      }
    }
    return false;
  }

  private static <T> T orNull(Supplier<T> method) {
    try {
      return method.get();
    } catch (Throwable e) { // the application's code, or a full heap
      return null;
    }
  }
}
