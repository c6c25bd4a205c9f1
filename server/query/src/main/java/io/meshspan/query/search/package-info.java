/** The filter and the limit of a search for traces, and the summaries that it lists. */
package io.meshspan.query.search;
