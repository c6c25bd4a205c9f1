/** The store contracts ({@code SpanStoreContract}), the reference model and test data. */
package io.meshspan.store;
