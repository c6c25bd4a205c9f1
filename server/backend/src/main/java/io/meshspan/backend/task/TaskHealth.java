package io.meshspan.backend.task;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * The failures of a background task since the backend started.
 *
 * @param lastError empty if it has never failed
 * @param isHealthy false if it has failed in the last minute
 */
@JsonPropertyOrder({"name", "healthy"})
public record TaskHealth(String name, long failures, String lastError, boolean isHealthy) {}
