/**
 * Frames between neighbours over TCP. Each link has one connection, which the higher node opens and
 * reopens. Both ends authenticate each other first ({@link LinkSecurity}). A lost connection is not
 * an error: a frame is either accepted for sending or not. A malformed or oversized frame closes
 * its connection.
 *
 * <p>This package knows the topology, but no routes, measurements or types of messages. Start at
 * {@link Transport}; {@link FrameCodec} has the format.
 */
package io.meshspan.mesh.transport;
