/** The command {@code watch}, which reads a cluster from outside. */
package io.meshspan.cli.watch;
