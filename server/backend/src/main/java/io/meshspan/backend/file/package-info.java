/** Files of spans, read for the command line by the receivers' decoders. Knows no network. */
package io.meshspan.backend.file;
