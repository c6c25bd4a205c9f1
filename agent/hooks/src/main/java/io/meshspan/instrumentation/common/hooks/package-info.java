/** Describes where an agent hooks into a library, without depending on any agent. Internal. */
package io.meshspan.instrumentation.common.hooks;
