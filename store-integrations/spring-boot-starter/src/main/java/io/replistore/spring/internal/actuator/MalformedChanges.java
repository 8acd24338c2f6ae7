package io.replistore.spring.internal.actuator;

import java.util.Map;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.context.request.WebRequest;

/**
 * Rejects malformed JSON in a configuration change, because Spring MVC would log the parser's
 * message, which can quote a secret. The package has the actuator's handlers.
 */
@ControllerAdvice("org.springframework.boot.webmvc.actuate")
public class MalformedChanges {
  @ExceptionHandler
  public ResponseEntity<Map<String, String>> reject(
      HttpMessageNotReadableException failure, WebRequest request) {
    if (!request.getDescription(false).endsWith("/configurations/change")) {
      throw failure; // Spring continues with its default handling.
    }
    return ResponseEntity.badRequest()
        .contentType(MediaType.APPLICATION_JSON)
        .body(
            Map.of(
                "error",
                "nothing has changed: the body must be a JSON object of strings and numbers"));
  }
}
