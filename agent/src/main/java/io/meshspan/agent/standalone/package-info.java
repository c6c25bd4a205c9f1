/**
 * The stand-alone agent: waits for a supported library, installs its hooks, and starts an SDK that
 * the application cannot see. Until a library is loaded it only compares class names. It does not
 * know Byte Buddy, which is loaded apart and can be unloaded again.
 */
package io.meshspan.agent.standalone;
