/** What a backend and its store report about themselves. */
package io.meshspan.query.statistics;
