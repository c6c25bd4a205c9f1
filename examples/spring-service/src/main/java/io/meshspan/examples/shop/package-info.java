/**
 * A shop: an order requests the price from another service, is replicated in a Raft log, and is
 * stored in SQL and Redis. Two classes have code for tracing: {@link
 * io.meshspan.examples.shop.OrderLog}, since Ratis is not part of Spring, and {@link
 * io.meshspan.examples.shop.TenantFilter}, which adds an attribute.
 */
package io.meshspan.examples.shop;
