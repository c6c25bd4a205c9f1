package io.meshspan.demo.load.mesh;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.security.cert.CertificateExpiredException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Failures of the simulated mesh, as the exceptions that a JVM would throw. */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state; the array never changes
enum SimulatedFailure {
  UNREACHABLE("Connection refused: %s:9300", ConnectException::new, "link.Link", "open"),
  TIMED_OUT("no answer from %s in 2000 ms", TimeoutException::new, "link.Link", "await"),
  CLOSED("connection to %s was closed", SocketException::new, "link.Link", "write"),
  OVERLOADED("queue of %s is full", RejectedExecutionException::new, "Dispatcher", "submit"),
  EXPIRED("certificate of %s expired", CertificateExpiredException::new, "Verifier", "verify"),
  REVERTED("execution reverted: %s", IllegalStateException::new, "evm.Frame", "complete"),
  DISK("No space left on device (%s)", IOException::new, "ledger.File", "append"),
  DIVERGED("loss of %s is not a number", ArithmeticException::new, "Trainer", "step");

  private final String message;
  private final Function<String, Exception> exception;
  private final StackTraceElement[] stack;

  SimulatedFailure(
      String message, Function<String, Exception> exception, String type, String method) {
    this.message = message;
    this.exception = exception;
    this.stack = stack("org.example.mesh." + type, method);
  }

  /** A new exception. Its stack trace is that of a mesh, and the same in every run. */
  Exception about(String subject) {
    Exception failure = exception.apply(message.replace("%s", subject));
    failure.setStackTrace(stack);
    return failure;
  }

  private static StackTraceElement[] stack(String type, String method) {
    String file = type.substring(type.lastIndexOf('.') + 1) + ".java";
    String pool = "java.util.concurrent.ThreadPoolExecutor";
    return new StackTraceElement[] {
      new StackTraceElement(type, method, file, 214),
      new StackTraceElement(type, method + "Unchecked", file, 187),
      new StackTraceElement("org.example.mesh.Pipeline", "apply", "Pipeline.java", 92),
      new StackTraceElement("org.example.mesh.Pipeline", "lambda$run$2", "Pipeline.java", 71),
      new StackTraceElement("org.example.mesh.Node", "dispatch", "Node.java", 318),
      new StackTraceElement(pool, "runWorker", "ThreadPoolExecutor.java", 1136),
      new StackTraceElement(pool + "$Worker", "run", "ThreadPoolExecutor.java", 635),
      new StackTraceElement("java.lang.Thread", "run", "Thread.java", 840)
    };
  }
}
