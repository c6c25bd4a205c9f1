/**
 * Forecasts of link quality. A linear model predicts a link's round-trip time {@link
 * LinkForecast#AHEAD} from now, from its recent values and the time of day. Each node trains it on
 * its own measurements and evaluates it on held-out ones. It is used only while it is better than
 * the moving average.
 *
 * <p>Each pass over the examples is an {@code ml.training} span, each evaluation an {@code
 * ml.evaluation} span, and each forecast for a route calculation an {@code ml.inference} span.
 *
 * <p>This package knows neither the network nor the emulation of links. Start at {@link
 * LinkForecast}; {@link LinearModel} has the arithmetic.
 */
package io.meshspan.mesh.learning;
