// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import java.util.List;

/**
 * Decodes one request at a time, and reports the memory that it holds. Pipelined requests wait as
 * bytes, because a decoded one can be 40 times as large.
 */
final class RequestDecoder extends HttpRequestDecoder {
  /** The memory that a decoded header field takes, besides its text. */
  static final int BYTES_PER_FIELD = 160;

  private static final int MAX_LINE_BYTES = 8 << 10;
  private static final int MAX_HEADER_BYTES = 16 << 10;

  private boolean isPaused;

  // The part of a head, a chunk header or a trailer that has been parsed so far.
  private int textBytes;
  private int fields;

  /** Approximates the size of Netty's line buffer, which grows to fit and never shrinks. */
  private int peakTextBytes;

  RequestDecoder() {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(MAX_LINE_BYTES)
            .setMaxHeaderSize(MAX_HEADER_BYTES));
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> decoded)
      throws Exception {
    if (isPaused) {
      return;
    }
    int start = input.readerIndex();
    super.decode(context, input, decoded);
    textBytes += input.readerIndex() - start;
    for (Object part : decoded) {
      if (part instanceof HttpContent content) {
        textBytes -= content.content().readableBytes();
        isPaused = content instanceof LastHttpContent;
      }
    }
    peakTextBytes = Math.max(peakTextBytes, textBytes);
    if (!decoded.isEmpty()) {
      textBytes = 0;
      fields = 0;
    }
  }

  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    fields++;
    return super.splitHeaderName(line, start, length);
  }

  /** Whether the client has sent more while its previous request is still being served. */
  boolean hasBacklog() {
    return isPaused && actualReadableBytes() > 0;
  }

  /** Continues with the next request. */
  void resume(ChannelHandlerContext context) throws Exception {
    boolean hadBacklog = hasBacklog();
    isPaused = false;
    if (hadBacklog) {
      channelRead(context, Unpooled.EMPTY_BUFFER);
    }
  }

  /** An upper bound on the length of any request head that this connection has carried. */
  int maxHeadBytes() {
    return peakTextBytes;
  }

  long footprint() {
    return internalBuffer().capacity() + 2L * peakTextBytes + (long) BYTES_PER_FIELD * fields;
  }
}
