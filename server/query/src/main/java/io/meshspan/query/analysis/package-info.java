/** Analyses of single traces: critical path, comparison, links, pauses and replication. */
package io.meshspan.query.analysis;
