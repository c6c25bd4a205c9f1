package io.meshspan.model.runtime;

/** A setting's new value. {@code isAtRestart} is false for a change at run time. */
public record SettingChange(
    long at, String scope, String name, String previous, String value, boolean isAtRestart) {
  /** False for a setting of the cluster, a topic or the like, which all nodes report. */
  public boolean isOfNode() {
    return NodeSettings.SCOPES.contains(scope) || isOfMBean();
  }

  /** Whether it is a writable attribute of an MBean. */
  public boolean isOfMBean() {
    return scope.startsWith("MBean ");
  }

  /** For example {@code retention.ms of topic orders changed from 2 to 3.} */
  public String sentence(String node) {
    String place = isOfMBean() ? scope + " on " + node : node;
    String owner = isOfNode() ? place : scope.equals("cluster") ? "the cluster" : scope;
    String from = NodeSettings.isShown(previous) ? " from " + previous : "";
    String to =
        NodeSettings.isShown(value) ? " to " + value : value.isEmpty() ? " to its default" : "";
    String verb = previous.isEmpty() ? " was set" : " changed";
    return name + " of " + owner + verb + from + to + (isAtRestart ? " at a restart." : ".");
  }
}
