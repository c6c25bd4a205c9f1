package io.meshspan.agent.attach;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.meshspan.agent.boot.MeshspanAgent;
import io.meshspan.agent.standalone.AgentArgument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Loads the agent into another JVM. The agent answers in system properties, which need no file or
 * port that both processes share.
 */
record RunningJvm(long pid, Path jar) {
  /** What a JVM before 24 accepts for the jar's path and the argument together. */
  private static final int MAX_REQUEST_BYTES = 1_023;

  /** Returns the agent's line. */
  String attach(String argument) throws AttachException {
    try {
      var unused = AgentArgument.parse(argument);
    } catch (IllegalArgumentException e) {
      throw new AttachException("the agent is not attached: %s", e.getMessage());
    }
    if ((jar + "=" + argument).getBytes(StandardCharsets.UTF_8).length > MAX_REQUEST_BYTES) {
      throw new AttachException(
          "the settings and the jar's path exceed the JVM's limit of %d bytes; shorten them",
          MAX_REQUEST_BYTES);
    }
    return send(argument);
  }

  /** Returns the agent's line. */
  String detach() throws AttachException {
    return send(MeshspanAgent.DETACH);
  }

  private String send(String argument) throws AttachException {
    new ProcessCheck(pid).requireAttachable(jar);
    try {
      VirtualMachine machine = VirtualMachine.attach(String.valueOf(pid));
      try {
        return send(machine, argument);
      } finally {
        machine.detach();
      }
    } catch (AttachNotSupportedException | AgentLoadException | AgentInitializationException e) {
      throw new AttachException(
          "process %d refuses the agent (%s); restart it with -javaagent", pid, firstLine(e));
    } catch (IOException e) {
      throw new AttachException(
          "cannot talk to process %d (%s); check that it still runs", pid, firstLine(e));
    }
  }

  private String send(VirtualMachine machine, String argument)
      throws AttachException, IOException, AgentLoadException, AgentInitializationException {
    boolean isDetach = argument.equals(MeshspanAgent.DETACH);
    Properties before = machine.getSystemProperties();
    if (isOn(before) != isDetach) {
      throw new AttachException(
          isDetach
              ? "Meshspan's agent is not attached to process %d"
              : "Meshspan's agent is already attached to process %d; detach it first",
          pid);
    }
    String problem = MeshspanAgent.javaProblem(before.getProperty("java.specification.version"));
    if (problem != null) {
      throw new AttachException("the agent cannot run in process %d: %s", pid, problem);
    }
    machine.loadAgent(jar.toString(), argument);
    Properties after = machine.getSystemProperties();
    String message = after.getProperty(MeshspanAgent.MESSAGE, "The agent gave no answer.");
    if (isOn(after) == isDetach) {
      throw new AttachException("%s", message);
    }
    return message;
  }

  private static boolean isOn(Properties properties) {
    return MeshspanAgent.ON.equals(properties.getProperty(MeshspanAgent.STATE));
  }

  private static String firstLine(Exception e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("").strip();
  }
}
