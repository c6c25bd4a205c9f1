package io.meshspan.model.consumers;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import java.util.List;
import java.util.SortedMap;

/**
 * A topic, as the leaders of its partitions last reported it.
 *
 * @param rate records a second, over the last 30 seconds
 * @param partitionsByLeader how many of its partitions each broker leads
 */
public record TopicLoad(
    String name,
    @JsonProperty("partitionCount") int partitions,
    @JsonIgnore List<String> partitionNames,
    @JsonProperty("recordsPerSecond") double rate,
    @JsonProperty("leaders") @Json.Entries(key = "broker", value = "partitionCount")
        SortedMap<String, Integer> partitionsByLeader) {}
