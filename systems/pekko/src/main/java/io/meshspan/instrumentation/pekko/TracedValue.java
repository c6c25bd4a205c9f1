package io.meshspan.instrumentation.pekko;

/**
 * The type that reference.conf binds to {@link TracedDataSerializer}. Pekko loads every bound type
 * when a system starts, so this one must load without Distributed Data on the class path.
 */
interface TracedValue {}
