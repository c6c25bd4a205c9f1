/**
 * The only classes of the stand-alone agent that the application's class loaders can find. They are
 * compiled for Java 8, so that an old JVM can skip the rest. They stay loaded after a detach.
 */
package io.meshspan.agent.boot;
