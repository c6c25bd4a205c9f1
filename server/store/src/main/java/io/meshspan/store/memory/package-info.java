/** The in-memory store. */
package io.meshspan.store.memory;
