/**
 * The filters of searches in Jaeger's API, version 3, as its RFC 0005 defines them. A filter is
 * evaluated completely or refused.
 */
package io.meshspan.backend.api.jaeger.filter;
