package io.meshspan.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/**
 * A Pekko node that is configured by system properties. It prints "started", answers each command
 * on standard input with one line, and ends at the end of input. The command {@code describe} needs
 * only pekko-actor, and {@code members} no Distributed Data.
 */
public final class CartNode {
  private CartNode() {}

  public static void main(String[] arguments) throws IOException {
    PrintStream replies = System.out;
    System.setOut(System.err); // Pekko logs to standard output
    ActorSystem system = ActorSystem.create("shop", ConfigFactory.load());
    replies.println("started");
    BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try {
      for (String line = commands.readLine(); line != null; line = commands.readLine()) {
        replies.println(run(system, line.split(" ", -1)));
      }
    } finally {
      system.terminate();
    }
  }

  private static String run(ActorSystem system, String[] command) {
    return switch (command[0]) {
      case "describe" -> describe((ExtendedActorSystem) system);
      case "members" -> String.valueOf(membersUp(system));
      case "add" -> new Cart(system).add(command[1]);
      case "read" -> new Cart(system).read();
      default -> throw new IllegalArgumentException("unknown command " + command[0]);
    };
  }

  /** The system's classes and all of Pekko's settings, separated by tabs. */
  private static String describe(ExtendedActorSystem system) {
    Config settings = system.settings().config().withOnlyPath("pekko");
    return Stream.concat(
            Stream.of(system, system.provider(), system.dispatcher(), system.scheduler())
                .map(each -> each.getClass().getName()),
            settings.entrySet().stream()
                .map(each -> each.getKey() + " = " + each.getValue().unwrapped())
                .map(each -> each.replaceAll("\\s", " ")))
        .collect(Collectors.joining("\t"));
  }

  private static int membersUp(ActorSystem system) {
    int count = 0;
    for (Member member : Cluster.get(system).state().getMembers()) {
      count += member.status().equals(MemberStatus.up()) ? 1 : 0;
    }
    return count;
  }
}
