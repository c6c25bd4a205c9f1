/**
 * What queries remember of processes, so that a node has the same name in every result. Identities
 * and names come from {@code io.meshspan.store.node}.
 */
package io.meshspan.query.nodes;
