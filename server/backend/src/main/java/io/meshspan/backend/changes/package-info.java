/**
 * Explains incidents by what has changed: the change report of an incident, its first lines for
 * alerts, and the suggestion of an optional language model. Nothing here can fire, delay or resolve
 * an alert. Start with {@link io.meshspan.backend.changes.ChangeReports}.
 */
package io.meshspan.backend.changes;
