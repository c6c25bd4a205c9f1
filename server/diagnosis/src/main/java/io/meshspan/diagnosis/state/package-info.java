/** Small JSON files in the data directory that keep state across restarts. */
package io.meshspan.diagnosis.state;
