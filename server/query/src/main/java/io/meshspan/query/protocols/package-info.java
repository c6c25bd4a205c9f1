/** Bounded queries for the views of protocols: sums over time, rates, and the roles of nodes. */
package io.meshspan.query.protocols;
