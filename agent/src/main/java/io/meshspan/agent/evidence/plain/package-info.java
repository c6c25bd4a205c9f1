/**
 * Reads plain counters of unknown MBeans without calling their getters. A name does not show what a
 * getter does, and a single call can exhaust the heap. So the getter's bytecode is interpreted, and
 * given up at the first instruction that does more than read.
 */
package io.meshspan.agent.evidence.plain;
