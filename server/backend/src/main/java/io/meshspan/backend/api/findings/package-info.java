/** The diagnosis over HTTP: findings, their stream, silences. See {@code docs/alerts.md}. */
package io.meshspan.backend.api.findings;
