/**
 * The base of modules that instrument a library. A module lists its hooks. Before the first is
 * installed, all that they need is looked up in the application's version of the library, which is
 * otherwise left alone as a whole.
 */
package io.meshspan.agent.library;
