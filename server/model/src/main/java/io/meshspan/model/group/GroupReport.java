package io.meshspan.model.group;

import static io.meshspan.model.names.AttributeNames.MESH_COORDINATOR_ID;
import static io.meshspan.model.names.AttributeNames.MESH_GROUP_ID;
import static io.meshspan.model.names.AttributeNames.MESH_MEMBERS;
import static io.meshspan.model.names.AttributeNames.MESH_MEMBER_ID;
import static io.meshspan.model.names.AttributeNames.RAFT_ELECTION_OUTCOME;
import static io.meshspan.model.names.AttributeNames.RAFT_ENTRIES_REPLAYED;
import static io.meshspan.model.names.AttributeNames.RAFT_GROUP_ID;
import static io.meshspan.model.names.AttributeNames.RAFT_LEADER_ID;
import static io.meshspan.model.names.AttributeNames.RAFT_PRE_VOTE_OUTCOME;
import static io.meshspan.model.names.AttributeNames.RAFT_PROTOCOL;
import static io.meshspan.model.names.AttributeNames.RAFT_ROLE;
import static io.meshspan.model.names.AttributeNames.RAFT_TERM;
import static io.meshspan.model.names.AttributeNames.RAFT_VOTERS;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;

/**
 * What one span says about its sender's group. Absent texts are "".
 *
 * @param id the sender's ID among the members, if it is not the name of its node
 * @param leader the ID of the leader or coordinator that a status or view names
 * @param members the IDs of the voters, or of a view's members
 */
public record GroupReport(
    Source source,
    String group,
    String protocol,
    Role role,
    long term,
    String id,
    String leader,
    List<String> members) {
  public static final long NO_TERM = SpanFields.ABSENT;

  /** The report of a span that belongs to no group. */
  public static final GroupReport NONE =
      new GroupReport(Source.NONE, "", "", Role.UNKNOWN, NO_TERM, "", "", List.of());

  /** The attributes that {@link #of} reads. */
  public static final List<String> KEYS =
      List.of(
          RAFT_GROUP_ID,
          RAFT_PROTOCOL,
          RAFT_TERM,
          RAFT_ROLE,
          RAFT_LEADER_ID,
          RAFT_VOTERS,
          RAFT_ELECTION_OUTCOME,
          RAFT_PRE_VOTE_OUTCOME,
          RAFT_ENTRIES_REPLAYED,
          MESH_GROUP_ID,
          MESH_MEMBER_ID,
          MESH_COORDINATOR_ID,
          MESH_MEMBERS);

  private static final int MAX_NAME = 200;

  /** The type of span. */
  public enum Source {
    STATUS,
    VIEW,
    /** An election or a pre-vote. */
    ELECTION,
    /** One that too few servers answered. A server that refuses its vote usually has a leader. */
    FAILED_ELECTION,
    COMMIT,
    /** A commit that a restarted follower repeats. It says nothing about the present. */
    REPLAY,
    /** Any other span of a server. */
    LOG,
    /** A client's. */
    WRITE,
    NONE
  }

  /** The role of the sender. A view has none. */
  public enum Role {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    OBSERVER,
    UNKNOWN
  }

  public static GroupReport of(Span span) {
    return of(span.name(), span.kind(), SpanFields.of(span));
  }

  /** Reads a span with any name. */
  public static GroupReport of(String name, SpanKind kind, SpanFields fields) {
    boolean isView = name.equals(SpanNames.MESH_VIEW);
    if (!isView && !name.startsWith("raft.")) {
      return NONE;
    }
    Role role = roleOf(name, kind, fields);
    Source source = sourceOf(name, role, fields);
    boolean isPeriodic = isView || source == Source.STATUS;
    return new GroupReport(
        source,
        shortened(fields.text(isView ? MESH_GROUP_ID : RAFT_GROUP_ID)),
        shortened(fields.text(RAFT_PROTOCOL)),
        role,
        fields.number(RAFT_TERM),
        isPeriodic ? fields.text(MESH_MEMBER_ID) : "",
        isPeriodic ? fields.text(isView ? MESH_COORDINATOR_ID : RAFT_LEADER_ID) : "",
        isPeriodic ? fields.texts(isView ? MESH_MEMBERS : RAFT_VOTERS) : List.of());
  }

  private static String shortened(String name) {
    return name.substring(0, Math.min(name.length(), MAX_NAME));
  }

  private static Role roleOf(String name, SpanKind kind, SpanFields fields) {
    if (name.equals(SpanNames.RAFT_LEADER_ELECTION) || name.equals(SpanNames.RAFT_PRE_VOTE)) {
      boolean isWon =
          fields.text(RAFT_ELECTION_OUTCOME).equals(EnumValues.RAFT_ELECTION_OUTCOME_WON);
      return isWon ? Role.LEADER : Role.CANDIDATE;
    } else if (name.equals(SpanNames.RAFT_LOG_REPLICATE)) {
      return kind == SpanKind.CLIENT
          ? Role.LEADER
          : kind == SpanKind.SERVER ? Role.FOLLOWER : Role.UNKNOWN;
    }
    return switch (fields.text(RAFT_ROLE)) {
      case EnumValues.RAFT_ROLE_LEADER -> Role.LEADER;
      case EnumValues.RAFT_ROLE_FOLLOWER -> Role.FOLLOWER;
      case EnumValues.RAFT_ROLE_CANDIDATE -> Role.CANDIDATE;
      case EnumValues.RAFT_ROLE_OBSERVER -> Role.OBSERVER;
      default -> Role.UNKNOWN;
    };
  }

  private static Source sourceOf(String name, Role role, SpanFields fields) {
    return switch (name) {
      case SpanNames.RAFT_STATUS -> Source.STATUS;
      case SpanNames.MESH_VIEW -> Source.VIEW;
      case SpanNames.RAFT_WRITE -> Source.WRITE;
      case SpanNames.RAFT_COMMIT ->
          role != Role.LEADER && fields.count(RAFT_ENTRIES_REPLAYED) > 0
              ? Source.REPLAY
              : Source.COMMIT;
      case SpanNames.RAFT_LEADER_ELECTION, SpanNames.RAFT_PRE_VOTE ->
          fields.text(RAFT_ELECTION_OUTCOME).equals(EnumValues.RAFT_ELECTION_OUTCOME_TIMED_OUT)
                  || fields
                      .text(RAFT_PRE_VOTE_OUTCOME)
                      .equals(EnumValues.RAFT_PRE_VOTE_OUTCOME_UNANSWERED)
              ? Source.FAILED_ELECTION
              : Source.ELECTION;
      default -> Source.LOG;
    };
  }

  /** Whether all members of a healthy group have the same value of this attribute. */
  public static boolean isLeaderKey(String key) {
    return key.endsWith(".leader.id") || key.endsWith(".coordinator.id");
  }

  public static boolean isMembersKey(String key) {
    return key.equals(MESH_MEMBERS) || key.equals(RAFT_VOTERS);
  }

  /** Whether this attribute changes with each election. */
  public static boolean isElectionKey(String key) {
    return key.equals(RAFT_ROLE) || key.equals(RAFT_TERM);
  }

  public boolean leads() {
    return role == Role.LEADER;
  }

  /** Whether it is a status or a view, which a running member repeats. */
  public boolean isPeriodic() {
    return source == Source.STATUS || source == Source.VIEW;
  }

  /** Whether only a Raft server sends it. */
  public boolean isOfServer() {
    return source != Source.VIEW && source != Source.WRITE && source != Source.NONE;
  }

  public boolean isBefore(long otherTerm) {
    return term != NO_TERM && term < otherTerm;
  }

  /** Whether a list of IDs has its sender, whose node has this name. */
  public boolean isIn(List<String> ids, String name) {
    return ids.contains(name) || ids.contains(id);
  }

  /** The ID by which others name its sender as their leader; "" if the report does not say. */
  public String senderId() {
    return id.isEmpty() && leads() ? leader : id;
  }
}
