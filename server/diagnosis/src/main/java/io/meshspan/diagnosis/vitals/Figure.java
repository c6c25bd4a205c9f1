package io.meshspan.diagnosis.vitals;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * A number that operators check first.
 *
 * @param value empty if it is unknown
 * @param problem a label such as {@code 3 partitions offline}; "" if the level is normal
 */
public record Figure(
    // Older backends share it in lower case.
    @JsonFormat(with = JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES) Name name,
    OptionalDouble value,
    String text,
    Level level,
    String problem) {
  /** What a figure measures. Durations are in seconds, and shares from 0 to 1. */
  public enum Name {
    BROKERS_UP("Brokers"),
    OFFLINE("Offline"),
    UNDER_REPLICATED("Under-replicated"),
    MAX_LAG("Max lag"),
    GAPS("Not watched"),
    VOTERS_UP("Voters"),
    LEADER("Leader"),
    GROUPS_WITH_LEADER("Groups with leader"),
    NODES_UP("Nodes"),
    REPLICAS_UP("Replicas"),
    REQUEST_RATE("Requests/s"),
    ERROR_SHARE("Errors"),
    P95("p95");

    private final String label;

    Name(String label) {
      this.label = label;
    }
  }

  /** What a value means for its cluster or service, in ascending order. */
  public enum Level {
    NORMAL,
    /** A fault may go unseen. */
    INCOMPLETE,
    ABNORMAL,
    /** It does not serve. */
    OUTAGE
  }

  public static Figure of(Name name, double value, String text) {
    return new Figure(name, OptionalDouble.of(value), text, Level.NORMAL, "");
  }

  public static Figure unknown(Name name) {
    return new Figure(name, OptionalDouble.empty(), "–", Level.NORMAL, "");
  }

  /**
   * Counts members.
   *
   * @param lost those that are away without having announced it
   * @param noun a member, in the singular
   */
  public static Figure members(Name name, long up, long lost, long total, String noun) {
    return of(name, (double) up, up + "/" + total)
        .when(lost > 0, Level.ABNORMAL, count(lost, noun) + " down");
  }

  /** A leader counts as 1, and none as 0. */
  public static Figure leader(String node) {
    return of(Name.LEADER, 1, node);
  }

  public static Figure noLeader(Level level) {
    return of(Name.LEADER, 0, "none").when(true, level, "No leader");
  }

  /** The level applies if a group lacks its leader. */
  public static Figure groupsWithLeader(long led, long total, Level level) {
    return of(Name.GROUPS_WITH_LEADER, (double) led, led + "/" + total)
        .when(led < total, level, count(total - led, "group") + " without leader");
  }

  /** For example {@code 1,200 partitions}. */
  public static String count(long number, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
  }

  /** Returns this figure with another level, if the condition holds. */
  public Figure when(boolean condition, Level other, String why) {
    return condition ? new Figure(name, value, text, other, why) : this;
  }

  /** Appends a remark to the text, unless it is empty. */
  public Figure withNote(String note) {
    return note.isEmpty()
        ? this
        : new Figure(name, value, text + " (" + note + ")", level, problem);
  }

  /** The figure in the API. */
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", name.name().toLowerCase(Locale.ROOT)).put("label", name.label);
    double number = value.orElse(Double.NaN);
    if (value.isEmpty()) {
      json.putNull("value");
    } else if (number == Math.rint(number)) {
      json.put("value", (long) number);
    } else {
      json.put("value", number);
    }
    return json.put("text", text).put("abnormal", level != Level.NORMAL);
  }
}
