/** Protobuf's wire format, read without generated classes. */
package io.meshspan.backend.receive.protobuf;
