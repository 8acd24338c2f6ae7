package io.replistore.core.internal.common.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.internal.Log;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.spi.LocationAwareLogger;

class Slf4jLogTest {
  @Test
  void backendThatShowsTheCaller_getsTheBoundaryTheFormatAndTheException() {
    List<Object> call = new ArrayList<>();
    Object backend =
        Proxy.newProxyInstance(
            Logger.class.getClassLoader(),
            new Class<?>[] {LocationAwareLogger.class},
            (_, method, arguments) ->
                !method.getName().equals("log") || call.addAll(Arrays.asList(arguments)));
    Exception failure = new IllegalStateException();

    new Slf4jLog((Logger) backend).warn("failed key={}", "a\nb", failure);

    assertThat(call)
        .containsExactly(
            null,
            Log.class.getName(),
            LocationAwareLogger.WARN_INT,
            "failed key={}",
            new Object[] {"a\\u000ab"},
            failure);
  }
}
