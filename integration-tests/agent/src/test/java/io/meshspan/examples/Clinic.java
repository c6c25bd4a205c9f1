package io.meshspan.examples;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A server that puts a patient's name wherever a program can. It runs until its input ends. */
public final class Clinic {
  private Clinic() {}

  /** A setting that changes at run time. */
  public interface Ward {
    int getMaxBeds();

    void setMaxBeds(int beds);
  }

  /** The arguments are "serve", "deadlock" or "fail", and the patient's name. */
  public static void main(String[] arguments) throws IOException, JMException {
    String patient = arguments[1];
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    IOException cause = new IOException("/home/" + patient + " (Permission denied)");
    cause.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement(patient, null, null, "Chart", "open", "Chart.java", 7)
        });
    Thread.currentThread().setName("visit of " + patient);
    Logger.getLogger(patient)
        .log(Level.SEVERE, "No bed for " + patient + " from /10.11.12.13:51234", cause);
    if (arguments[0].equals("fail")) {
      System.exit(3);
    }
    register(patient);
    server.createContext(
        "/charts",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    String url =
        "http://127.0.0.1:"
            + server.getAddress().getPort()
            + "/charts/"
            + patient
            + "?of="
            + patient;
    var request = URI.create(url).toURL().openConnection();
    request.setRequestProperty("User-Agent", patient);
    request.setRequestProperty("X-Forwarded-For", "10.11.12.13");
    try (InputStream in = request.getInputStream()) {
      in.readAllBytes();
    }
    if (arguments[0].equals("deadlock")) {
      Phaser bothLocked = new Phaser(2);
      new Thread(() -> lock(url, server, bothLocked), patient + "-1").start();
      new Thread(() -> lock(server, url, bothLocked), patient + "-2").start();
    }
    System.in.readAllBytes();
    server.stop(0);
  }

  private static void register(String patient) throws JMException {
    AtomicInteger beds = new AtomicInteger();
    Ward ward =
        new Ward() {
          @Override
          public int getMaxBeds() {
            return beds.get();
          }

          @Override
          public void setMaxBeds(int count) {
            beds.set(count);
          }
        };
    new Timer(true)
        .schedule(
            new TimerTask() {
              @Override
              public void run() {
                beds.incrementAndGet();
              }
            },
            0,
            1_000);
    ManagementFactory.getPlatformMBeanServer()
        .registerMBean(
            new StandardMBean(ward, Ward.class),
            new ObjectName("clinic:type=WardOf" + patient + ",topic=" + patient));
  }

  private static void lock(Object first, Object second, Phaser bothLocked) {
    synchronized (first) {
      bothLocked.arriveAndAwaitAdvance();
      synchronized (second) {
        throw new AssertionError("no deadlock");
      }
    }
  }
}
