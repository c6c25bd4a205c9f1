/**
 * Adds the agent to another JVM, takes it out, or checks a profile. Runs in a process of its own,
 * for {@code java -jar meshspan-agent.jar} and for the {@code meshspan} command.
 */
package io.meshspan.agent.attach;
