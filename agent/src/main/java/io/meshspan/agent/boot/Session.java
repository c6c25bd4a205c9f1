package io.meshspan.agent.boot;

import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;

/** The agent from its start or attach until its detach, in a class loader of its own. */
public interface Session {
  /** Starts before the application. Returns false if the agent stays off. */
  boolean start(String argument, Instrumentation instrumentation);

  /** Starts in a running application. Returns false if the agent stays off. */
  boolean attach(String argument, Instrumentation instrumentation);

  /** Returns false if the agent stays on. */
  boolean detach();

  /** The result of {@link #attach} or {@link #detach}, for the user. */
  String message();

  /** Finds the target of a call site; see {@link MeshspanAgent#link}. */
  MethodHandle link(String installation, String owner, String name, MethodType type)
      throws ReflectiveOperationException;
}
