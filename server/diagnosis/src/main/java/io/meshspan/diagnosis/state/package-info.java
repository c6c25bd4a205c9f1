/**
 * Small files in the data directory that keep state across restarts. Knows JSON, not its meaning.
 */
package io.meshspan.diagnosis.state;
