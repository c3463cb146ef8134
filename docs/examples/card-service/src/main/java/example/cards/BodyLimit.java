// SPDX-License-Identifier: Apache-2.0
package example.cards;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/// Spring does not limit JSON bodies, and requests that exhaust the heap would halt the node.
@ControllerAdvice
class BodyLimit extends RequestBodyAdviceAdapter {
  private static final int MAX_BYTES = 4096;

  private record Buffered(HttpHeaders getHeaders, InputStream getBody)
      implements HttpInputMessage {}

  @Override
  public boolean supports(
      MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> converter) {
    return true;
  }

  @Override
  public HttpInputMessage beforeBodyRead(
      HttpInputMessage message,
      MethodParameter parameter,
      Type type,
      Class<? extends HttpMessageConverter<?>> converter)
      throws IOException {
    byte[] body = message.getBody().readNBytes(MAX_BYTES + 1);
    Refusal.require(body.length <= MAX_BYTES, Refusal.Reason.INVALID, "Send at most 4 KiB.");
    return new Buffered(message.getHeaders(), new ByteArrayInputStream(body));
  }
}
