/**
 * The health of a cluster with replicated partitions. The replication view and the diagnosis both
 * count and blame with {@link io.meshspan.model.replication.ClusterSnapshot}, so that they agree.
 */
package io.meshspan.model.replication;
