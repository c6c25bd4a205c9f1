/**
 * The change report: everything that differs in a time range from the time before it, or between
 * peers. It reads only the store, and knows no system and no kind of finding.
 *
 * <p>Start with {@link io.meshspan.query.changes.ChangeReport}. Each source adds {@code Fact}s
 * about single nodes to the {@code ChangeScan}, and {@code Lines} merges them.
 */
package io.meshspan.query.changes;
