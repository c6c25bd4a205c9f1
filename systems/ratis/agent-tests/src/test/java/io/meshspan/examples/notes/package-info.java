/** A program on Apache Ratis that runs untraced, with the library, or under the agent. */
package io.meshspan.examples.notes;
