package noharm;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.locks.LockSupport;
import javax.management.ObjectName;

/** Listens on a port, which makes the process a node, and answers commands on standard input. */
abstract class Server {
  static final int MEGABYTE = 1 << 20;

  abstract Object answer(String command) throws Exception;

  final void serve() throws Exception {
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        System.out.println(answer(line));
      }
    }
  }

  static void register(String name, Object mbean) throws Exception {
    ManagementFactory.getPlatformMBeanServer().registerMBean(mbean, new ObjectName(name));
  }

  static Thread start(Thread thread) {
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  static <T> T hang() {
    while (true) {
      LockSupport.park();
    }
  }

  static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
