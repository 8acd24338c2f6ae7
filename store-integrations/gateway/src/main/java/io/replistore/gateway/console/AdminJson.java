package io.replistore.gateway.console;

import static io.replistore.api.internal.MessageText.MASK;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Problem;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.internal.SettingText;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.shaded.google.gson.Gson;
import io.replistore.gateway.shaded.google.gson.GsonBuilder;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.google.gson.JsonSerializer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The records of the admin API as JSON. Bytes are Base64, durations are seconds, and IDs are
 * strings, because JavaScript's numbers have only 53 bits.
 */
public final class AdminJson {
  private static final Gson PLAIN = plain();
  private static final Gson REVEALED =
      PLAIN
          .newBuilder()
          .registerTypeAdapter(Problem.class, as(AdminJson::problem))
          .registerTypeAdapter(JobSummary.class, as(AdminJson::job))
          .registerTypeAdapter(ConfigSetting.class, as(AdminJson::setting))
          .create();
  private static final Gson MASKED =
      REVEALED
          .newBuilder()
          .registerTypeAdapter(DeadItem.class, as(AdminJson::maskedDeadItem))
          .registerTypeAdapter(ConfigChange.Edit.class, masking("before", "after"))
          .registerTypeAdapter(ConfigStatus.class, masking("rejection"))
          .registerTypeAdapter(ShownValues.Value.class, masking("value"))
          .registerTypeAdapter(
              ConfigSetting.class,
              as((ConfigSetting one) -> masked(setting(one), "defaultValue", "effectiveValue")))
          .create();

  private AdminJson() {}

  public static String of(Object result, boolean revealsValues) {
    return (revealsValues ? REVEALED : MASKED).toJson(result);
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

  /** A handler's error may quote the value. */
  private static JsonObject maskedDeadItem(DeadItem item) {
    JsonObject json = PLAIN.toJsonTree(item).getAsJsonObject();
    json.addProperty("valueStart", MASK);
    if (item.reason().filter(reason -> !reason.error().isEmpty()).isPresent()) {
      json.getAsJsonObject("reason").addProperty("error", MASK);
    }
    return json;
  }

  private static JsonSerializer<Object> masking(String... fields) {
    return as(value -> masked(PLAIN.toJsonTree(value).getAsJsonObject(), fields));
  }

  private static JsonObject masked(JsonObject json, String... fields) {
    Stream.of(fields).filter(json::has).forEach(field -> json.addProperty(field, MASK));
    return json;
  }
}
