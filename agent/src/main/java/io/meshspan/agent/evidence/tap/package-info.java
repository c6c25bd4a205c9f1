/**
 * Weaves calls into the entries and returns of methods. Every JVM with the agent runs this code at
 * its start, so it uses plain ASM and no lambdas.
 */
package io.meshspan.agent.evidence.tap;
