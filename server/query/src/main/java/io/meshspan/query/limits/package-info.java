/** What ends a query early or makes it wait: its client, its time and the heap. */
package io.meshspan.query.limits;
