/** The commands and the option for a user's own families. */
package io.meshspan.cli.family;
