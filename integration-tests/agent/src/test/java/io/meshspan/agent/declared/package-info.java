/** What the live tests of systems with declared hooks share. */
package io.meshspan.agent.declared;
