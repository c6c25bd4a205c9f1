/**
 * Applies hooks with Byte Buddy. Before the first is installed, all that they need is looked up in
 * the application's version of the library, which is otherwise left alone as a whole. Works on
 * class files and loads no class of the library. Both jars share the check; it knows neither.
 */
package io.meshspan.agent.weave;
