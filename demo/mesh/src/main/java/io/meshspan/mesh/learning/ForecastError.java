package io.meshspan.mesh.learning;

/**
 * The mean absolute errors of recent forecasts.
 *
 * @param forecasts their number; the errors are 0 if there are none
 * @param modelMillis error of the forecasts that routes were based on
 * @param averageMillis error of the moving average for the same moments
 */
public record ForecastError(int forecasts, double modelMillis, double averageMillis) {}
