/** Parsing of query parameters. */
package io.meshspan.backend.api.parameters;
