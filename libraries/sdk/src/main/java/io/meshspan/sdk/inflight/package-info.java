/**
 * Open spans and leaks. {@link io.meshspan.sdk.inflight.OpenSpans} tracks each span from start to
 * end.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Starting and ending a span searches a few slots of a fixed array, without allocation or
 *       locks.
 *   <li>An ended span is released within a second. Spans that are open for longer are referenced
 *       weakly, so that a leaked span is garbage-collected, and reported.
 *   <li>Only the first scopes of each second are watched, since that costs memory.
 * </ul>
 *
 * <p>Hot paths: {@code OpenSpans.started} and {@code ended}, {@code ObservedContextStorage.attach}.
 */
package io.meshspan.sdk.inflight;
