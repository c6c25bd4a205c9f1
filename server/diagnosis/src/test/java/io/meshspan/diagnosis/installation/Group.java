package io.meshspan.diagnosis.installation;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** A simulated consumer group. Its members share one name, and are replaced one by one each day. */
final class Group {
  /** What can be planted in a group. */
  enum Trouble {
    STUCK_PARTITION("stuck-consumer"),
    CRASH_LOOP("stuck-consumer"),
    SLOW("lagging-group"),
    STOPPED("empty-group");

    final String kind;

    Trouble(String kind) {
      this.kind = kind;
    }
  }

  private static final String GROUP = "messaging.consumer.group.name";

  private final String prefix;
  private final Topic topic;
  private final Habit habit;
  private final List<AttributeValue> partitions;
  private final long droppedOffset;
  private final int deploysAt;
  private List<Attribute> constants; // null before the first report
  private String name;
  private int members;
  private int oldestMember;
  private Trouble planted; // null in a healthy group
  private Part.Fault fault;

  Group(int index, Topic topic, Topic other, Random random) {
    this.topic = topic;
    habit = topic.habit();
    prefix = habit.name().toLowerCase(Locale.ROOT) + index;
    name = prefix;
    partitions = new ArrayList<>(topic.partitions());
    if (habit == Habit.DROPPED_TOPIC) {
      partitions.add(other.partitions().get(0));
    }
    droppedOffset = other.offset(0, other.habit().written(other.timeAt(0)));
    deploysAt = 9 * Part.HOUR + random.nextInt(8 * Part.HOUR);
  }

  Part.Fault plant(Trouble trouble, int second) {
    planted = trouble;
    fault = new Part.Fault(trouble.kind, name, second, second + 600);
    return fault;
  }

  private boolean has(Trouble trouble, int second) {
    return planted == trouble && fault.isActive(second);
  }

  /** Passes the name and attributes of each span. Call it every ten seconds. */
  void report(int second, BiConsumer<String, List<Attribute>> spans) {
    int time = topic.timeAt(second);
    boolean isDown =
        has(Trouble.STOPPED, second) || (has(Trouble.CRASH_LOOP, second) && second % 50 >= 30);
    int wanted = isDown ? 0 : habit.members(time);
    int sinceDeployment = second % Part.DAY - deploysAt;
    if (constants == null) {
      members = wanted;
      constants = describe();
    } else if (wanted != members) {
      name = habit == Habit.THROWAWAY ? prefix + "-" + time / habit.period : prefix;
      resize(wanted, spans);
    } else if (sinceDeployment >= 0 && sinceDeployment < 10 * members) {
      resize(wanted - 1, spans);
      resize(wanted, spans);
    }
    spans.accept("consumer_group.status", status(second, time));
  }

  private void resize(int wanted, BiConsumer<String, List<Attribute>> spans) {
    while (members != wanted) {
      boolean joins = members < wanted;
      int id = joins ? oldestMember + members : oldestMember++;
      members += joins ? 1 : -1;
      spans.accept(
          "consumer_group.member_change",
          Spans.attributes(
              GROUP,
              name,
              "consumer_group.member.change",
              joins ? "joined" : "left",
              "consumer_group.member.name",
              "rdkafka",
              "consumer_group.member.id",
              "m" + id,
              "consumer_group.member.max_poll_interval",
              300,
              "consumer_group.member_count",
              members));
    }
    constants = describe();
  }

  private List<Attribute> describe() {
    return Spans.attributes(
        GROUP,
        name,
        "consumer_group.state",
        members > 0 ? "stable" : "empty",
        "consumer_group.partitions",
        partitions,
        "consumer_group.owners",
        IntStream.range(0, partitions.size())
            .mapToObj(each -> members == 0 ? -1 : each % members)
            .toList(),
        "consumer_group.members.names",
        Collections.nCopies(members, "rdkafka"));
  }

  private List<Attribute> status(int second, int time) {
    List<Long> committed = new ArrayList<>(partitions.size());
    for (int i = 0; i < partitions.size(); i++) {
      committed.add(
          i < topic.partitions().size()
              ? topic.offset(i, habit.committed(time - delay(i, second)))
              : droppedOffset);
    }
    List<Attribute> all = new ArrayList<>(constants.size() + 2);
    all.addAll(constants);
    all.add(new Attribute("consumer_group.offsets.committed", Spans.value(committed)));
    all.add(Attribute.of("consumer_group.idle_time", time - habit.committedAt(time)));
    return all;
  }

  /** The seconds by which a planted fault holds a partition back. */
  private int delay(int partition, int second) {
    if (planted == null
        || !fault.isActive(second)
        || (planted == Trouble.STUCK_PARTITION && partition > 0)) {
      return 0;
    }
    return (second - fault.from()) / (planted == Trouble.SLOW ? 2 : 1);
  }
}
