/** The backend's MCP server over standard input and output. */
package io.meshspan.cli.mcp;
