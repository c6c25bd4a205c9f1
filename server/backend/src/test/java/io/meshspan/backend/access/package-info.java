/** Tests of access over real sockets with real clients. */
package io.meshspan.backend.access;
