package io.meshspan.query.dependencies;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The number of calls from one service to another, or to itself. */
public record Dependency(String parent, String child, @JsonProperty("callCount") long calls) {}
