/**
 * Membership tracing, shared by the library and the agent. Not for applications: it can change in
 * any release. It must not use Distributed Data, which a cluster may not have.
 */
package io.meshspan.instrumentation.pekko.internal;
