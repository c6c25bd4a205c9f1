package io.meshspan.agent.evidence.counter;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.NotificationListener;
import javax.management.ObjectName;

/** Queues the MBeans of all MBean servers, and later each new one. It creates no server. */
final class MBeanRegistrations {
  private static final int MAX_QUEUED = 200_000;

  /** The JVM's resources have a source of their own. */
  private static final Pattern PLATFORM =
      Pattern.compile("(java|jdk|sun|com\\.sun)\\..*|JMImplementation|.*log(4j|back).*");

  final Queue<Registration> queue = new LinkedBlockingQueue<>(MAX_QUEUED);

  private final Supplier<List<MBeanServer>> servers;

  /** Weak, since a server that the application has released holds its MBeans. */
  private final List<Handle> observed = new CopyOnWriteArrayList<>();

  private final NotificationListener listener =
      (event, server) -> {
        if (event instanceof MBeanServerNotification change
            && change.getType().equals(MBeanServerNotification.REGISTRATION_NOTIFICATION)) {
          add((Handle) server, change.getMBeanName(), true);
        }
      };

  private static final class Handle extends WeakReference<MBeanServer> {
    Handle(MBeanServer server) {
      super(server);
    }
  }

  record Registration(Reference<MBeanServer> server, ObjectName name, boolean isNew) {}

  MBeanRegistrations(Supplier<List<MBeanServer>> servers) {
    this.servers = servers;
  }

  /** Begins to observe the servers that are new. */
  void update() throws JMException {
    observed.removeIf(each -> each.refersTo(null));
    for (MBeanServer server : servers.get()) {
      if (observed.stream().noneMatch(each -> each.refersTo(server))) {
        Handle handle = new Handle(server);
        observed.add(handle);
        server.addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, listener, null, handle);
        server.queryNames(null, null).forEach(name -> add(handle, name, false));
      }
    }
  }

  private void add(Handle server, ObjectName name, boolean isNew) {
    if (!PLATFORM.matcher(name.getDomain()).matches()) {
      queue.offer(new Registration(server, name, isNew));
    }
  }

  void close() {
    for (MBeanServer server :
        observed.stream().map(Handle::get).filter(Objects::nonNull).toList()) {
      try {
        server.removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, listener);
      } catch (JMException | SecurityException e) { // It was never added, or is removed already.
      }
    }
  }
}
