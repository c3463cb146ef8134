// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequest;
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
  private static final int BYTES_PER_FIELD = 160;

  private static final int MAX_LINE_BYTES = 8 << 10;
  private static final int MAX_HEADER_BYTES = 16 << 10;

  /** Whether the current request has been decoded to its end. */
  private boolean isPaused;

  private boolean isHeld;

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
    if (isPaused || isHeld) {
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

  /** Whether the client has sent more than may be decoded yet. */
  boolean hasBacklog() {
    return (isPaused || isHeld) && actualReadableBytes() > 0;
  }

  /** Stops decoding after a head. Only the end of a request without a body can still follow. */
  void hold() {
    isHeld = true;
  }

  void release() {
    isHeld = false;
  }

  void nextRequest() {
    isPaused = false;
  }

  /** Decodes the input that has been waiting for {@link #release} or {@link #nextRequest}. */
  void decodeBacklog(ChannelHandlerContext context) throws Exception {
    if (actualReadableBytes() > 0) {
      channelRead(context, Unpooled.EMPTY_BUFFER);
    }
  }

  /** Estimates the memory of a decoded head from its length. */
  static long footprintOf(HttpRequest head, int headBytes) {
    return 2L * headBytes + (long) BYTES_PER_FIELD * head.headers().size();
  }

  /** An upper bound on the length of any request head that this connection has carried. */
  int maxHeadBytes() {
    return peakTextBytes;
  }

  long footprint() {
    return internalBuffer().capacity() + 2L * peakTextBytes + (long) BYTES_PER_FIELD * fields;
  }
}
