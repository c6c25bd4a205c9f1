/**
 * The diagnosis: reads spans once, as they arrive, and reports what is wrong, where and since when.
 * It uses neither the store nor the network.
 */
package io.meshspan.diagnosis;
