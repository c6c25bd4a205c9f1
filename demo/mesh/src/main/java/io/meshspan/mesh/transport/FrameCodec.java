package io.meshspan.mesh.transport;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.topology.NodeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.BufferOverflowException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encodes frames. A frame is the length of its content (4 bytes) and the content: a byte for the
 * type, then
 *
 * <ul>
 *   <li>{@code H} hello: the four bytes {@code MSH1}, the node's number (4)
 *   <li>{@code P} probe, {@code R} probe reply: number (8)
 *   <li>{@code Q} request: number (8), trace context as a field, content
 *   <li>{@code A} response: number (8), content
 *   <li>{@code M} message: source (4), destination (4), hop (1), and as fields the id, type, trace
 *       context and body
 * </ul>
 *
 * <p>A field has two bytes of length before it. Numbers are big-endian, text is UTF-8.
 */
public final class FrameCodec {
  /** The maximum length of a frame's content. */
  public static final int MAX_FRAME_BYTES = 32 * 1024;

  private static final int MAGIC = 0x4d534831; // "MSH1"
  private static final int LENGTH_BYTES = 4;

  private FrameCodec() {}

  /**
   * Encodes a frame, including its length.
   *
   * @throws IllegalArgumentException if it is longer than {@link #MAX_FRAME_BYTES}
   */
  public static byte[] encode(Frame frame) {
    ByteBuffer out = ByteBuffer.allocate(LENGTH_BYTES + MAX_FRAME_BYTES).position(LENGTH_BYTES);
    try {
      write(frame, out);
    } catch (BufferOverflowException e) {
      throw new IllegalArgumentException("a frame has at most " + MAX_FRAME_BYTES + " bytes", e);
    }
    out.putInt(0, out.position() - LENGTH_BYTES);
    return Arrays.copyOf(out.array(), out.position());
  }

  private static void write(Frame frame, ByteBuffer out) {
    if (frame instanceof Frame.Hello hello) {
      out.put((byte) 'H').putInt(MAGIC).putInt(hello.node().number());
    } else if (frame instanceof Frame.Probe probe) {
      out.put((byte) 'P').putLong(probe.number());
    } else if (frame instanceof Frame.ProbeReply reply) {
      out.put((byte) 'R').putLong(reply.number());
    } else if (frame instanceof Frame.Request request) {
      out.put((byte) 'Q').putLong(request.number());
      writeField(request.trace().toBytes(), out);
      out.put(request.content().toArray());
    } else if (frame instanceof Frame.Response response) {
      out.put((byte) 'A').putLong(response.number()).put(response.content().toArray());
    } else if (frame instanceof Frame.Message message) {
      out.put((byte) 'M').putInt(message.source().number());
      out.putInt(message.destination().number()).put((byte) message.hop());
      writeField(message.id().getBytes(StandardCharsets.UTF_8), out);
      writeField(message.type().getBytes(StandardCharsets.UTF_8), out);
      writeField(message.trace().toBytes(), out);
      writeField(message.body().getBytes(StandardCharsets.UTF_8), out);
    }
  }

  private static void writeField(byte[] field, ByteBuffer out) {
    out.putShort((short) field.length).put(field);
  }

  /**
   * Reads one frame; blocks until it is complete.
   *
   * @throws ProtocolException if it is not a valid frame
   * @throws IOException if the connection ends
   */
  static Frame read(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 1 || length > MAX_FRAME_BYTES) {
      throw new ProtocolException("length must be 1 to " + MAX_FRAME_BYTES + ", got " + length);
    }
    byte[] content = new byte[length];
    in.readFully(content);
    return decode(content);
  }

  /** Decodes the content of a frame. */
  static Frame decode(byte[] content) throws ProtocolException {
    ByteBuffer in = ByteBuffer.wrap(content);
    try {
      Frame frame = decode(in);
      if (in.hasRemaining()) {
        throw new ProtocolException(in.remaining() + " bytes follow the end of the frame");
      }
      return frame;
    } catch (BufferUnderflowException e) {
      throw new ProtocolException("the frame ends before its last field");
    } catch (IllegalArgumentException e) {
      throw new ProtocolException(e.getMessage());
    }
  }

  private static Frame decode(ByteBuffer in) throws ProtocolException {
    byte type = in.get();
    return switch (type) {
      case 'H' -> decodeHello(in);
      case 'P' -> new Frame.Probe(in.getLong());
      case 'R' -> new Frame.ProbeReply(in.getLong());
      case 'Q' -> new Frame.Request(in.getLong(), TraceContext.fromBytes(field(in)), remaining(in));
      case 'A' -> new Frame.Response(in.getLong(), remaining(in));
      case 'M' -> decodeMessage(in);
      default -> throw new ProtocolException("unknown frame type " + type);
    };
  }

  private static Frame.Hello decodeHello(ByteBuffer in) throws ProtocolException {
    if (in.getInt() != MAGIC) {
      throw new ProtocolException("not this protocol: MSH1 is missing");
    }
    return new Frame.Hello(new NodeId(in.getInt()));
  }

  private static Frame.Message decodeMessage(ByteBuffer in) {
    NodeId source = new NodeId(in.getInt());
    NodeId destination = new NodeId(in.getInt());
    int hop = in.get();
    String id = text(field(in));
    String type = text(field(in));
    TraceContext trace = TraceContext.fromBytes(field(in));
    return new Frame.Message(id, source, destination, type, hop, trace, text(field(in)));
  }

  private static byte[] field(ByteBuffer in) {
    int length = Short.toUnsignedInt(in.getShort());
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] field = new byte[length];
    in.get(field);
    return field;
  }

  private static Bytes remaining(ByteBuffer in) {
    byte[] content = new byte[in.remaining()];
    in.get(content);
    return Bytes.of(content);
  }

  private static String text(byte[] utf8) {
    return new String(utf8, StandardCharsets.UTF_8);
  }
}
