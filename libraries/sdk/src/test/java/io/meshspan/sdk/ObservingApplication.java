package io.meshspan.sdk;

import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** An application that prints what the SDK has changed in its JVM. */
final class ObservingApplication {
  private ObservingApplication() {}

  public static void main(String[] arguments) {
    var unused = TimeZone.getDefault(); // the JDK sets user.timezone on first use
    Map<Object, Object> properties = Map.copyOf(System.getProperties());
    Set<String> threads = userThreads();

    Thread.currentThread().interrupt();
    MeshspanSdk sdk = MeshspanSdk.start();
    sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
    System.out.println("still interrupted: " + Thread.interrupted());

    System.out.println("delivered: " + sdk.flush(Duration.ofSeconds(30)).isComplete());
    System.out.println("same properties: " + properties.equals(Map.copyOf(System.getProperties())));
    System.out.println("same user threads: " + threads.equals(userThreads()));
    System.out.println("default TLS is configurable: " + isDefaultTlsConfigurable());
  }

  private static Set<String> userThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !thread.isDaemon())
        .map(Thread::getName)
        .collect(Collectors.toSet());
  }

  /** The JDK reads the property only when the default context is first used. */
  private static boolean isDefaultTlsConfigurable() {
    System.setProperty("javax.net.ssl.keyStore", "missing.p12");
    try {
      SSLContext.getDefault();
      return false;
    } catch (NoSuchAlgorithmException e) {
      return true;
    }
  }
}
