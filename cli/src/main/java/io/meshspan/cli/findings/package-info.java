/** The commands of the diagnosis, such as {@code findings}, {@code silence} and {@code accept}. */
package io.meshspan.cli.findings;
