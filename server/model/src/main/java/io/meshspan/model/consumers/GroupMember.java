package io.meshspan.model.consumers;

import io.meshspan.model.Json;

/**
 * A consumer, by its client ID and address. Either may be "".
 *
 * @param number counts from 2 for further members with the same name and host in one report;
 *     otherwise -1
 */
public record GroupMember(String name, String host, @Json.OmitUnknown long number) {
  public GroupMember(String name, String host) {
    this(name, host, SpanFields.ABSENT);
  }

  /** For example {@code billing-7f9c on 10.2.0.14}. */
  public String text() {
    return (name.isEmpty() ? "(no name)" : name)
        + (number < 0 ? "" : " #" + number)
        + (host.isEmpty() ? "" : " on " + host);
  }
}
