/**
 * The diagnosis: reads spans once, as they arrive, and reports what is wrong, where and since when.
 * It never queries the store.
 */
package io.meshspan.backend.diagnosis;
