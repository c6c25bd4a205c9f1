/** Makes the hooks of each library a module of OpenTelemetry's agent. */
package io.meshspan.agent.library;
