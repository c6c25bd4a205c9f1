/**
 * Adds the agent to another JVM, or takes it out. Runs in a process of its own, for {@code java
 * -jar meshspan-agent.jar} and for {@code meshspan attach}.
 */
package io.meshspan.agent.attach;
