package io.meshspan.agent.evidence.guard;

/** The real guards, each with a budget of its own. */
public final class Guards {
  private Guards() {}

  public static ClassFiles files() {
    return new ClassFiles(calls());
  }

  public static ExceptionCopies copies() {
    return new ExceptionCopies(calls());
  }

  public static ExceptionCopy copy(Throwable thrown) {
    return copies().of(thrown);
  }

  private static GuardedCalls calls() {
    return new GuardedCalls(new CallBudget(new ThreadUsage(), line -> {}));
  }
}
