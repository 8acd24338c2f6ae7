package io.replistore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonObjectsTest {
  private static List<String> in(String text) {
    List<String> objects = new ArrayList<>();
    new JsonObjects(text).forEachRemaining(objects::add);
    return objects;
  }

  @Test
  void objects_withOrWithoutWhitespaceBetween_areSplit() {
    assertThat(in("{\"a\":{\"b\":1}}{}\r\n {\"c\":2}\n"))
        .containsExactly("{\"a\":{\"b\":1}}", "{}", "{\"c\":2}");
    assertThat(in(" \n")).isEmpty();
  }

  @Test
  void bracesInStrings_doNotEndAnObject() {
    assertThat(in("{\"a\":\"}\\\"}{\"}{\"b\":\"\\\\\"}"))
        .containsExactly("{\"a\":\"}\\\"}{\"}", "{\"b\":\"\\\\\"}");
  }

  @Test
  void nonObject_isNotSplit() {
    assertThat(in("{}{\"a\"")).containsExactly("{}", "{\"a\"");
    assertThat(in("1 2")).containsExactly("1 2");
    assertThat(in("}{}")).containsExactly("}", "{}");
  }
}
