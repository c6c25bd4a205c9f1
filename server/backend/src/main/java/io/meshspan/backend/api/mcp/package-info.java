/** The Model Context Protocol: tools with which AI assistants read findings and traces. */
package io.meshspan.backend.api.mcp;
