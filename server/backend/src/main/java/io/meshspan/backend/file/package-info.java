/**
 * Files of spans, read for the command line by the receivers' decoders. It does not use the
 * network.
 */
package io.meshspan.backend.file;
