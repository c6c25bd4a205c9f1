/** {@code meshspan findings}: the diagnosis of a running backend, or of files. */
package io.meshspan.cli.findings;
