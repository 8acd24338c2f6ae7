package io.replistore.gateway.http;

import io.replistore.gateway.shaded.google.protobuf.Descriptors.Descriptor;
import io.replistore.gateway.shaded.google.protobuf.Descriptors.FieldDescriptor;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes line breaks from the Base64 values of a JSON request. Many encoders wrap their output,
 * and etcd accepts that, but protobuf's parser does not.
 */
final class WrappedBase64 {
  private static final Pattern FIELD = Pattern.compile("\"(\\w++)\"\\s*+:\\s*+\"[^\"]*+\"");
  private static final Pattern ESCAPED_BREAK = Pattern.compile("(?<!\\\\)\\\\[rn]");

  private WrappedBase64() {}

  /** Fields are recognized by name: no request uses one name for both bytes and text. */
  static String unwrap(String json, Descriptor request) {
    if (!json.contains("\\n") && !json.contains("\\r")) {
      return json;
    }
    Set<String> names = new HashSet<>();
    addBytesFields(request, new HashSet<>(), names);
    return FIELD
        .matcher(json)
        .replaceAll(field ->
            Matcher.quoteReplacement(
                names.contains(field.group(1))
                    ? ESCAPED_BREAK.matcher(field.group()).replaceAll("")
                    : field.group()));
  }

  private static void addBytesFields(Descriptor type, Set<Descriptor> seen, Set<String> names) {
    for (FieldDescriptor field : type.getFields()) {
      if (field.getType() == FieldDescriptor.Type.BYTES) {
        names.add(field.getName());
        names.add(field.getJsonName());
      } else if (field.getType() == FieldDescriptor.Type.MESSAGE
          && seen.add(field.getMessageType())) {
        addBytesFields(field.getMessageType(), seen, names);
      }
    }
  }
}
