package io.meshspan.cli.kafka;

import static io.meshspan.cli.kafka.KafkaProxy.all;
import static io.meshspan.cli.kafka.KafkaProxy.changing;

import io.meshspan.cli.kafka.KafkaProxy.Behavior;
import io.meshspan.cli.kafka.KafkaProxy.Outcome;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/**
 * How other servers differ from Apache Kafka. systems/kafka/watcher/README.md links the source of
 * each behavior.
 */
final class Imitations {
  private record Range(int min, int max) {}

  /** Of the requests that a watcher sends. The versions of the last two are assumed. */
  private static final Map<ApiKeys, Range> MSK_VERSIONS =
      Map.of(
          ApiKeys.API_VERSIONS,
          new Range(2, 3),
          ApiKeys.METADATA,
          new Range(7, 11),
          ApiKeys.LIST_OFFSETS,
          new Range(5, 6),
          ApiKeys.OFFSET_FETCH,
          new Range(5, 7),
          ApiKeys.FIND_COORDINATOR,
          new Range(2, 3),
          ApiKeys.DESCRIBE_GROUPS,
          new Range(2, 5),
          ApiKeys.LIST_GROUPS,
          new Range(2, 4),
          ApiKeys.DESCRIBE_CONFIGS,
          new Range(2, 4),
          ApiKeys.LIST_PARTITION_REASSIGNMENTS,
          new Range(0, 0));

  private Imitations() {}

  /** Offers few versions, and hangs up on older ones. */
  static Behavior mskServerless() {
    return (header, request, answer) -> {
      Range range = MSK_VERSIONS.get(header.apiKey());
      if (answer instanceof ApiVersionsResponseData versions) {
        boolean isTooNew = header.apiVersion() > range.max();
        versions.setErrorCode(isTooNew ? Errors.UNSUPPORTED_VERSION.code() : 0).apiKeys().clear();
        MSK_VERSIONS.forEach(
            (key, offered) -> {
              if (!isTooNew || key == ApiKeys.API_VERSIONS) {
                versions
                    .apiKeys()
                    .add(
                        new ApiVersionsResponseData.ApiVersion()
                            .setApiKey(key.id)
                            .setMinVersion((short) offered.min())
                            .setMaxVersion((short) offered.max()));
              }
            });
      }
      return range == null || header.apiVersion() < range.min() ? Outcome.HANG_UP : Outcome.ANSWER;
    };
  }

  static Behavior confluentCloud() {
    return changing(
        DescribeLogDirsResponseData.class,
        answer ->
            answer.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code()).results().clear());
  }

  static Behavior confluentCloudDedicated() {
    return (header, request, answer) ->
        header.apiKey() == ApiKeys.DESCRIBE_LOG_DIRS ? Outcome.STALL : Outcome.ANSWER;
  }

  /**
   * Adds a second broker at the same address. It has a replica of each partition, outside the ISR.
   */
  static Behavior replicaOutsideIsr() {
    return all(
        without(ApiKeys.DESCRIBE_CLUSTER, ApiKeys.DESCRIBE_TOPIC_PARTITIONS),
        changing(
            MetadataResponseData.class,
            answer -> {
              answer.brokers().add(answer.brokers().find(1).duplicate().setNodeId(2));
              answer
                  .topics()
                  .forEach(topic -> topic.partitions().forEach(each -> each.replicaNodes().add(2)));
            }));
  }

  static Behavior confluentObservers() {
    return all(
        replicaOutsideIsr(),
        setting(
            "confluent.placement.constraints",
            """
        {"version":1,"replicas":[{"count":1,"constraints":{"rack":"a"}}],"observers":[{"count":1,"constraints":{"rack":"b"}}]}"""));
  }

  static Behavior redpanda() {
    return changing(
        MetadataResponseData.class,
        answer -> answer.topics().removeIf(each -> each.name().equals("__transaction_state")));
  }

  /**
   * Lists and describes only groups with members, and shows no replicas, settings or internal
   * topics.
   */
  static Behavior eventHubs() {
    return all(
        without(ApiKeys.DESCRIBE_CONFIGS, ApiKeys.DESCRIBE_TOPIC_PARTITIONS),
        changing(
            ListGroupsResponseData.class,
            answer -> answer.groups().removeIf(each -> each.groupState().equals("Empty"))),
        changing(
            DescribeGroupsResponseData.class,
            answer ->
                answer.groups().stream()
                    .filter(each -> each.members().isEmpty())
                    .forEach(each -> each.setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code()))),
        changing(
            MetadataResponseData.class,
            answer -> {
              answer.topics().removeIf(each -> each.isInternal());
              answer
                  .topics()
                  .forEach(
                      topic ->
                          topic
                              .partitions()
                              .forEach(
                                  each -> each.setReplicaNodes(List.of()).setIsrNodes(List.of())));
            }));
  }

  /** Gives every topic a setting. */
  static Behavior setting(String name, String value) {
    return changing(
        DescribeConfigsResponseData.class,
        answer ->
            answer
                .results()
                .forEach(
                    result -> {
                      result.configs().removeIf(each -> each.name().equals(name));
                      result
                          .configs()
                          .add(
                              new DescribeConfigsResponseData.DescribeConfigsResourceResult()
                                  .setName(name)
                                  .setValue(value)
                                  .setConfigSource(
                                      DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id()));
                    }));
  }

  private static Behavior without(ApiKeys... keys) {
    return changing(
        ApiVersionsResponseData.class,
        answer ->
            answer
                .apiKeys()
                .removeIf(each -> List.of(keys).contains(ApiKeys.forId(each.apiKey()))));
  }
}
