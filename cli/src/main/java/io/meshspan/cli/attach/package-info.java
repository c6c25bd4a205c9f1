/** {@code meshspan attach} and {@code detach}. The agent's jar does the work, as a process. */
package io.meshspan.cli.attach;
