/** The store in memory. */
package io.meshspan.store.memory;
