package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.support.Times.DAY;
import static io.meshspan.diagnosis.support.Times.HOUR;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Consumer groups of all {@link Habit habits}, as their brokers report them. Step it after the
 * brokers.
 */
final class KafkaGroups implements Part {
  private static final int GROUPS_OF_A_TOPIC = 4;

  private final Random random = new Random(Long.getLong("test.seed", 20_261_231L));
  private final KafkaBrokers brokers;
  private final List<Topic> topics = new ArrayList<>();
  private final List<Group> groups = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();

  /** It takes 30 groups to have each habit. */
  KafkaGroups(int count, KafkaBrokers brokers) {
    this.brokers = brokers;
    for (int i = 0; i < Math.max(30, count / GROUPS_OF_A_TOPIC); i++) {
      topics.add(Topic.draw(i, random));
    }
    for (int i = 0; i < count; i++) {
      groups.add(new Group(i, topics.get(i % topics.size()), topics.get(0), random));
    }
    for (Group.Trouble each : Group.Trouble.values()) {
      faults.add(
          groups.get(2 * faults.size()).plant(each, 6 * DAY + 11 * HOUR + 300 * faults.size()));
    }
  }

  @Override
  public List<Fault> faults() {
    return faults;
  }

  @Override
  public void step(int second, Consumer<Span> spans) {
    for (int broker = second % 5; broker < brokers.size(); broker += 5) {
      Resource process = brokers.processOf(substituteOf(broker));
      BiConsumer<String, List<Attribute>> send =
          (name, attributes) ->
              spans.accept(Spans.span(random, process, name, second, attributes).build());
      send.accept("consumer_group.log_status", logsOf(broker, second));
      // A group's coordinator is rarely the leader of its topic.
      for (int i = (broker + 3) % brokers.size();
          broker % 10 == second % 10 && i < groups.size();
          i += brokers.size()) {
        groups.get(i).report(second, send);
      }
    }
  }

  private int substituteOf(int broker) {
    return brokers.isUp(broker) ? broker : substituteOf((broker + 1) % brokers.size());
  }

  private List<Attribute> logsOf(int broker, int second) {
    List<AttributeValue> names = new ArrayList<>();
    List<Long> start = new ArrayList<>();
    List<Long> stable = new ArrayList<>();
    List<Long> readable = new ArrayList<>();
    List<Long> end = new ArrayList<>();
    for (int i = broker; i < topics.size(); i += brokers.size()) {
      Topic topic = topics.get(i);
      int time = topic.timeAt(second);
      names.addAll(topic.partitions());
      topic.addOffsets(topic.habit().deleted(time), start);
      topic.addOffsets(topic.habit().stable(time), stable);
      topic.addOffsets(topic.habit().readable(time), readable);
      topic.addOffsets(topic.habit().written(time), end);
    }
    return Spans.attributes(
        "consumer_group.partitions",
        names,
        "consumer_group.offsets.start",
        start,
        "consumer_group.offsets.stable",
        stable,
        "consumer_group.offsets.readable",
        readable,
        "consumer_group.offsets.end",
        end);
  }
}
