package io.meshspan.backend;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Ignores upgrades from HTTP/1.1 to HTTP/2 (h2c). Java's HTTP client requests them by default and
 * fails when the frames of a large response arrive together with the upgrade. RFC 9113 has removed
 * the upgrade. Connections that start with HTTP/2, like those of gRPC, are not affected.
 */
final class H2cUpgradeRemover extends ByteToMessageDecoder {
  // Armeria detects the protocol by these bytes, then adds the upgrade handler.
  private static final int PREFACE_BYTES = 4;
  private static final String HANDLER = "HttpServerUpgradeHandler";

  private H2cUpgradeRemover() {}

  static void addTo(ChannelPipeline pipeline) {
    pipeline.addFirst(new H2cUpgradeRemover());
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < PREFACE_BYTES) {
      return;
    }
    context.fireChannelRead(in.readRetainedSlice(PREFACE_BYTES));
    ChannelPipeline pipeline = context.pipeline();
    pipeline.toMap().values().stream()
        .filter(handler -> handler.getClass().getSimpleName().equals(HANDLER))
        .forEach(pipeline::remove);
    pipeline.remove(this); // forwards the remaining bytes
  }
}
