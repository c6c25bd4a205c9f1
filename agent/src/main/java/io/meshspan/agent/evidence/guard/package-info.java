/**
 * Protects the application from the agent. Every call into the application's code is charged to
 * {@link io.meshspan.agent.evidence.guard.CallBudget}, and exceptions are copied instead of kept.
 */
package io.meshspan.agent.evidence.guard;
