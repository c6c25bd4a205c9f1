package io.meshspan.query;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The state of a store in ClickHouse.
 *
 * @param bytes on one replica of each shard that answers
 * @param trouble why servers are not used, or spans cannot be stored
 */
public record ClickHouseStatistics(
    List<URI> urls, String database, long bytes, Optional<String> trouble) {}
