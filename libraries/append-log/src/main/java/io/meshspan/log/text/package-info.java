/** Text that the libraries and the server share: encodings of files and terminals, and masking. */
package io.meshspan.log.text;
