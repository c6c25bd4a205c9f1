/** The SDK's own threads. Knows nothing of spans. */
package io.meshspan.sdk.threads;
