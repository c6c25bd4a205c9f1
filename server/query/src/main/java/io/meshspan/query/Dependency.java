package io.meshspan.query;

/** The number of calls from one service to another, or to itself. */
public record Dependency(String parent, String child, long calls) {}
