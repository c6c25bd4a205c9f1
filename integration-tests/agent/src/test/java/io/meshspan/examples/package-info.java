/** Applications without tracing code, for tests of the agent. */
package io.meshspan.examples;
