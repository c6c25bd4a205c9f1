package io.meshspan.backend.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.MediaType;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A length-prefixed gRPC message: a compression flag, four bytes of length, the message. */
public final class GrpcMessage {
  static final MediaType TYPE = MediaType.parse("application/grpc");
  public static final int PREFIX_BYTES = 5;

  private final byte[] framed;
  private final String encoding;

  private GrpcMessage(byte[] framed, String encoding) {
    this.framed = framed;
    this.encoding = encoding;
  }

  /** Whether a request is a gRPC call. */
  public static boolean isCall(HttpRequest request) {
    MediaType type = request.contentType();
    return request.method() == HttpMethod.POST
        && type != null
        && type.type().equals("application")
        && (type.subtype().equals("grpc") || type.subtype().equals("grpc+proto"));
  }

  /**
   * Parses a request.
   *
   * @throws InvalidProtocolBufferException unless it has exactly one message
   */
  public static GrpcMessage of(AggregatedHttpRequest request)
      throws InvalidProtocolBufferException {
    byte[] framed = request.content().array();
    if (framed.length < PREFIX_BYTES
        || ByteBuffer.wrap(framed).getInt(1) != framed.length - PREFIX_BYTES
        || framed[0] < 0
        || framed[0] > 1) {
      throw new InvalidProtocolBufferException(
          "the request is not one gRPC message: its length prefix and its "
              + framed.length
              + " bytes do not agree");
    }
    String encoding =
        framed[0] == 0 ? "identity" : request.headers().get("grpc-encoding", "identity");
    return new GrpcMessage(framed, encoding);
  }

  /** The message, still compressed. */
  public byte[] bytes() {
    return Arrays.copyOfRange(framed, PREFIX_BYTES, framed.length);
  }

  /** The compression, "identity" for none. */
  public String encoding() {
    return encoding;
  }

  static HttpData framed(byte[] message) {
    ByteBuffer framed = ByteBuffer.allocate(PREFIX_BYTES + message.length);
    framed.put((byte) 0).putInt(message.length).put(message);
    return HttpData.wrap(framed.array());
  }
}
