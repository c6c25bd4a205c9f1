/**
 * Aggregates values into time series.
 *
 * <p>Memory is limited, and results say if a limit was exceeded. The package knows times, values
 * and labels, but no spans and no query language. Performance matters in {@code
 * SeriesTable.observe}, which is called for each matching span.
 */
package io.meshspan.query.series;
