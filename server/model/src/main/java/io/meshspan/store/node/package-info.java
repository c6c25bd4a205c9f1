/**
 * Identifies the mesh, node and process that a span comes from. The diagnosis, the queries, MCP and
 * the page all use this model.
 *
 * <p>A <em>member</em> is a node on which its peers depend, and that outlives a process. A
 * <em>replica</em> is one of the interchangeable instances of a service. Ids are opaque: their
 * format affects only how they are shortened for display.
 */
package io.meshspan.store.node;
