/**
 * The diagnosis: reads spans once, as they arrive, and reports what is wrong, where and since when.
 * It never queries the store, and knows no network.
 */
package io.meshspan.diagnosis;
