/**
 * Downloads files of a Maven repository without Maven. Each file has a pinned checksum, so neither
 * a mirror nor the cache needs to be trusted.
 */
package io.meshspan.cli.maven;
