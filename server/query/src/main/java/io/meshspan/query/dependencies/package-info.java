/** Counts of the calls between services, and between their instances. */
package io.meshspan.query.dependencies;
