/** The commands of the diagnosis: {@code findings}, {@code silence} and {@code forget}. */
package io.meshspan.cli.findings;
