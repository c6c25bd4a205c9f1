/**
 * Federated learning: all nodes train one model on examples that stay on their nodes (federated
 * averaging; McMahan et al. 2017). In each round the aggregator invites clients. A client downloads
 * the global model, starts to use it, trains it on its own examples and uploads the result. The
 * aggregator merges the updates that arrive in time and are valid. If the aggregator fails, the
 * next one continues with the latest model that a client has.
 *
 * <p>A round is one trace. Below the invitation are {@code fl.model_download}, {@code
 * fl.local_training} and {@code fl.model_upload} of each client with {@code SERVER} spans of the
 * aggregator, and {@code fl.aggregation} with links to the merged uploads.
 *
 * <p>This package does not know what the model predicts ({@link io.meshspan.mesh.learning.Learner}
 * does), how messages travel, or which node aggregates. Start at {@link Federation}.
 */
package io.meshspan.mesh.federation;
