// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.pawl.ports.testkit.Deadline;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * An HTTPS connection without threads of its own, for a test that sends thousands of requests.
 * Sending is separate from receiving, so one thread can have a request in flight on each of many.
 */
final class BlockingConnection implements Closeable {
  private final int port;
  private final Socket socket;
  private final InputStream in;

  record Head(int status, HttpHeaders headers) {}

  BlockingConnection(int port, SSLContext tls) throws IOException {
    this.port = port;
    socket = tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  void send(String method, String target, Optional<String> token, String body) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(method + " " + target + " HTTP/1.1");
    lines.add("Host: 127.0.0.1:" + port);
    lines.add("Content-Length: " + body.getBytes(UTF_8).length);
    token.ifPresent(secret -> lines.add("Authorization: Bearer " + secret));
    socket
        .getOutputStream()
        .write((String.join("\r\n", lines) + "\r\n\r\n" + body).getBytes(UTF_8));
  }

  /** Reads a response and discards its body. Closes the connection if the body is a stream. */
  Head receive(String requestMethod) throws IOException {
    int status = Integer.parseInt(Splitter.on(' ').splitToList(readLine()).get(1));
    HttpHeaders headers = new DefaultHttpHeaders();
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      headers.add(line.substring(0, colon), line.substring(colon + 1).strip());
    }
    if (headers.contains("Transfer-Encoding") || "close".equals(headers.get("Connection"))) {
      close();
    } else if (!requestMethod.equals("HEAD")) {
      in.skipNBytes(headers.getInt("Content-Length", 0));
    }
    return new Head(status, headers);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("The server closed the connection without a complete response.");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  boolean isClosed() {
    return socket.isClosed();
  }

  @Override
  public void close() throws IOException {
    // Otherwise, the JDK may wait for the server's close_notify until the read timeout.
    if (!socket.isClosed()) {
      socket.setSoTimeout(0);
    }
    socket.close();
  }
}
