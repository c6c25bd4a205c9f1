/** The program of the guide to Raft. */
package io.meshspan.examples;
