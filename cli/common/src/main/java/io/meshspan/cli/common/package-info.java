/** Shared by the subcommands: option types, user errors and the program's name. */
package io.meshspan.cli.common;
