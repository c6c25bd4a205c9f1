/**
 * Starts and configures OpenTelemetry's SDK: {@link io.meshspan.sdk.MeshspanSdk}. The application
 * is never blocked, and no exception reaches it. Every ended span is accounted for. Does not depend
 * on a backend or on traced libraries.
 */
package io.meshspan.sdk;
