package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeOptions;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.SanitizableData;

/** The store as the principal of one request may see it. */
record Caller(KeyValueStore kv, Admin admin, ValueMask mask) {
  /**
   * Masks why a configuration is invalid, which may quote any current, former or submitted value.
   */
  String maskRejection(Bytes prefix, Map<String, String> submitted, String reason) {
    try {
      return mask.isShown() && !hasSecret(prefix, submitted)
          ? reason
          : SanitizableData.SANITIZED_VALUE;
    } catch (NotPermittedException e) {
      return SanitizableData.SANITIZED_VALUE; // A client may have no access to the history.
    }
  }

  private boolean hasSecret(Bytes prefix, Map<String, String> submitted) {
    if (submitted.entrySet().stream()
        .anyMatch(put -> isSecret(prefix, put.getKey(), Bytes.utf8(put.getValue())))) {
      return true;
    }
    for (ConfigChange change : admin.history(prefix)) {
      for (ConfigChange.Edit edit : change.edits()) {
        if (Stream.concat(edit.before().stream(), edit.after().stream())
            .anyMatch(value -> isSecret(prefix, edit.name(), value))) {
          return true;
        }
      }
    }
    return kv.stream(KeyRange.prefix(prefix), RangeOptions::serializable)
        .anyMatch(one ->
            isSecret(
                prefix, one.key().slice(prefix.length(), one.key().length()).utf8(), one.value()));
  }

  private boolean isSecret(Bytes prefix, String name, Bytes value) {
    return !mask.setting(prefix, name, value).equals(Fields.text(value));
  }
}
