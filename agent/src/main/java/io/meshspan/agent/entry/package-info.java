/**
 * The classes that the agent's service loaders instantiate. The agent runs on Java 8 and does not
 * start if one of its services fails to load, so this package is compiled for Java 8. It refers to
 * the rest of the extension only by class names, and loads it only on Java 17 or newer.
 */
package io.meshspan.agent.entry;
