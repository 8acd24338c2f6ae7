package io.replistore.gateway.console;

import static io.replistore.api.internal.MessageText.MASK;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Problem;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.internal.SensitiveFields;
import io.replistore.api.internal.SettingText;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.shaded.google.gson.Gson;
import io.replistore.gateway.shaded.google.gson.GsonBuilder;
import io.replistore.gateway.shaded.google.gson.JsonArray;
import io.replistore.gateway.shaded.google.gson.JsonElement;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.google.gson.JsonPrimitive;
import io.replistore.gateway.shaded.google.gson.JsonSerializer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The records of the admin API as JSON. Bytes are Base64, durations are seconds, and IDs are
 * strings, because JavaScript's numbers have only 53 bits.
 */
public final class AdminJson {
  private static final Gson PLAIN = plain();
  private static final Gson GSON =
      PLAIN
          .newBuilder()
          .registerTypeAdapter(Problem.class, as(AdminJson::problem))
          .registerTypeAdapter(JobSummary.class, as(AdminJson::job))
          .registerTypeAdapter(ConfigSetting.class, as(AdminJson::setting))
          .create();

  private AdminJson() {}

  public static String of(Object result, boolean revealsValues) {
    JsonElement json = GSON.toJsonTree(result);
    if (!revealsValues) {
      mask(json);
    }
    return GSON.toJson(json);
  }

  private static Gson plain() {
    JsonSerializer<Optional<?>> optional =
        (value, type, context) -> context.serialize(value.orElse(null));
    return new GsonBuilder()
        .disableHtmlEscaping()
        .registerTypeAdapter(Optional.class, optional)
        .registerTypeAdapter(Bytes.class, as(AdminJson::base64))
        .registerTypeAdapter(Duration.class, as(Duration::toSeconds))
        .registerTypeAdapter(Instant.class, as(Instant::toString))
        .registerTypeAdapter(LeaseId.class, as(LeaseId::toString))
        .registerTypeAdapter(Revision.class, as(Revision::toString))
        .registerTypeAdapter(FencingToken.class, as(FencingToken::toString))
        .create();
  }

  private static <T> JsonSerializer<T> as(Function<T, ?> form) {
    return (value, type, context) -> context.serialize(form.apply(value));
  }

  private static String base64(Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static JsonObject problem(Problem problem) {
    JsonObject json = PLAIN.toJsonTree(problem).getAsJsonObject();
    json.addProperty("code", problem.code());
    json.addProperty("runbook", problem.runbook());
    return json;
  }

  private static JsonObject job(JobSummary job) {
    JsonObject json = PLAIN.toJsonTree(job).getAsJsonObject();
    json.addProperty("condition", JobCondition.of(job, Instant.now()).name());
    return json;
  }

  private static JsonObject setting(ConfigSetting setting) {
    JsonObject json = PLAIN.toJsonTree(setting).getAsJsonObject();
    SettingText.note(setting, name -> name).ifPresent(note -> json.addProperty("note", note));
    return json;
  }

  private static void mask(JsonElement json) {
    if (json instanceof JsonArray array) {
      array.forEach(AdminJson::mask);
    } else if (json instanceof JsonObject object) {
      for (Map.Entry<String, JsonElement> field : object.entrySet()) {
        boolean isMessage =
            SensitiveFields.MESSAGES.contains(field.getKey())
                && !field.getValue().equals(new JsonPrimitive(""));
        if (isMessage || SensitiveFields.VALUES.contains(field.getKey())) {
          field.setValue(new JsonPrimitive(MASK));
        } else {
          mask(field.getValue());
        }
      }
    }
  }
}
