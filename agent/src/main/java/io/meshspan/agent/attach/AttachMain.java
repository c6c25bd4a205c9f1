package io.meshspan.agent.attach;

import io.meshspan.agent.boot.AgentLoader;
import io.meshspan.agent.boot.MeshspanAgent;
import io.meshspan.log.text.AsciiLocale;
import java.net.URISyntaxException;
import java.util.List;
import java.util.stream.Collectors;

/** The command line of the agent's jar. Exit codes: 0 success, 1 failure, 2 invalid arguments. */
public final class AttachMain {
  private static final String USAGE =
      """
      Usage: java -jar meshspan-agent.jar PID [endpoint=URL] [token-file=PATH] [SETTING=VALUE ...]
             java -jar meshspan-agent.jar PID detach
             java -jar meshspan-agent.jar check-profile [--class-path PATH] FILE...
      Adds Meshspan's agent to a running server, removes it, or checks profiles for mistakes.
      To start a program with it: java -javaagent:meshspan-agent.jar=endpoint=URL ...""";

  private AttachMain() {}

  public static void main(String[] arguments) throws URISyntaxException {
    AsciiLocale.printUtf8();
    if (arguments.length == 1 && List.of("-h", "--help").contains(arguments[0])) {
      System.out.println(USAGE);
      return;
    }
    List<String> rest = List.of(arguments).subList(Math.min(1, arguments.length), arguments.length);
    if (!rest.isEmpty() && arguments[0].equals("check-profile")) {
      System.exit(ProfileCheck.run(rest));
    }
    boolean isDetach = rest.equals(List.of(MeshspanAgent.DETACH));
    if (arguments.length == 0
        || !arguments[0].matches("[1-9]\\d{0,9}")
        || !(isDetach || rest.stream().allMatch(each -> each.matches("(?s)[^-=][^=]*=.*")))) {
      System.err.println(USAGE);
      System.exit(2);
    }
    try {
      System.out.println(run(Long.parseLong(arguments[0]), isDetach ? null : argument(rest)));
    } catch (AttachException e) {
      System.err.println("meshspan: " + e.getMessage());
      System.exit(1);
    }
  }

  private static String argument(List<String> settings) {
    return settings.stream().map(each -> each.replace(",", ",,")).collect(Collectors.joining(","));
  }

  /** Attaches, or detaches if the argument is null. */
  private static String run(long pid, String argument) throws AttachException, URISyntaxException {
    if (ModuleLayer.boot().findModule("jdk.attach").isEmpty()) {
      throw new AttachException(
          "the Java in %s lacks the module jdk.attach; run this with a JDK",
          System.getProperty("java.home"));
    }
    RunningJvm jvm = new RunningJvm(pid, AgentLoader.jarFile().toPath());
    return argument == null ? jvm.detach() : jvm.attach(argument);
  }
}
