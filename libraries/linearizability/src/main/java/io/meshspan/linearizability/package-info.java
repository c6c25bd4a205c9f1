/**
 * Checks whether a history of client calls is linearizable. It needs only the JDK. Start with
 * {@link io.meshspan.linearizability.Linearizability}.
 */
package io.meshspan.linearizability;
