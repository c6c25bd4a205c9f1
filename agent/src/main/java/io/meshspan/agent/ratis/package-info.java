/**
 * Where the agent hooks into Apache Ratis. The advice of servers and clients only reads arguments,
 * fields and results. The advice for envelopes replaces an argument that has one.
 */
package io.meshspan.agent.ratis;
