/** Tests of the segment format. */
package io.meshspan.store.segment;
