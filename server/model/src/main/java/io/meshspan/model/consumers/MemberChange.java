package io.meshspan.model.consumers;

import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBER_CHANGE;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBER_COUNT;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBER_HOST;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBER_ID;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBER_MAX_POLL_INTERVAL;
import static io.meshspan.model.names.AttributeNames.CONSUMER_GROUP_MEMBER_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_CONSUMER_GROUP_NAME;

/**
 * A {@code consumer_group.member_change}.
 *
 * @param change a value of {@code consumer_group.member.change}
 * @param memberCount after the change; -1 if unknown
 * @param maxPollNanos how long the member may take between two polls; -1 if unknown
 */
public record MemberChange(
    long at,
    String group,
    String change,
    GroupMember member,
    String memberId,
    long memberCount,
    long maxPollNanos) {

  public static MemberChange read(long at, SpanFields span) {
    return new MemberChange(
        at,
        span.text(MESSAGING_CONSUMER_GROUP_NAME),
        span.text(CONSUMER_GROUP_MEMBER_CHANGE),
        new GroupMember(
            span.text(CONSUMER_GROUP_MEMBER_NAME), span.text(CONSUMER_GROUP_MEMBER_HOST)),
        span.text(CONSUMER_GROUP_MEMBER_ID),
        span.number(CONSUMER_GROUP_MEMBER_COUNT),
        span.nanos(CONSUMER_GROUP_MEMBER_MAX_POLL_INTERVAL));
  }
}
