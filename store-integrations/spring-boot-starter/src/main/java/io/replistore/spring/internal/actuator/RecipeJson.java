package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ClaimedItem;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.admin.Usage;
import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.internal.SettingText;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The records of {@link Admin} as JSON objects. {@code names} masks keys. */
final class RecipeJson {
  private RecipeJson() {}

  static Map<String, Object> lock(LockStatus lock) {
    return new Fields()
        .put("name", lock.name())
        .put("kind", Fields.text(lock.kind()))
        .since(lock.heldFor())
        .age("heldFor", lock.heldFor())
        .put("holderCount", lock.holderCount())
        .put("holders", lock.holders().stream().map(RecipeJson::contender).toList())
        .put("waiterCount", lock.waiterCount())
        .put("waiters", lock.waiters().stream().map(RecipeJson::contender).toList())
        .toMap();
  }

  private static Map<String, Object> contender(LockStatus.Contender contender) {
    return new Fields()
        .put("instance", contender.instance())
        .put("token", contender.token().value())
        .put("lease", contender.lease().toString())
        .age("age", contender.age())
        .toMap();
  }

  static Map<String, Object> group(PartitionGroupStatus group) {
    return new Fields()
        .put("name", group.name())
        .put("count", group.count())
        .put("unowned", group.unowned())
        .put("participants", group.participants())
        .put("shares", group.shares().stream().map(RecipeJson::share).toList())
        .toMap();
  }

  private static Map<String, Object> share(PartitionGroupStatus.Share share) {
    return new Fields()
        .put("instance", share.instance())
        .put("partitions", share.partitions())
        .toMap();
  }

  static Map<String, Object> job(JobSummary job) {
    return new Fields()
        .put("id", job.id())
        .put("name", job.name())
        .put(job.isPartitioned() ? "group" : "election", job.scope())
        .put("lastRun", job.lastRun().map(run -> run(job, run)))
        .put("lastFailure", job.lastFailure().map(run -> run(job, run)))
        .put("failures", job.failures().stream().map(RecipeJson::failedRuns).toList())
        .put("lastSuccess", job.lastSuccess())
        .put("nextRun", job.nextRun())
        .toMap();
  }

  private static Map<String, Object> failedRuns(JobSummary.FailedRuns runs) {
    return new Fields()
        .put("count", runs.count())
        .put("outcome", runs.outcome().name())
        .put("first", runs.first())
        .put("last", runs.last())
        .toMap();
  }

  private static Map<String, Object> run(JobSummary job, JobSummary.Run run) {
    return new Fields()
        .put("due", run.due())
        .put("outcome", run.outcome().name())
        .put("partition", job.isPartitioned() ? Optional.of(run.partition()) : Optional.empty())
        .put("instance", run.instance())
        .put("start", run.start())
        .put("end", run.end())
        .toMap();
  }

  static Map<String, Object> queue(QueueStatus queue) {
    return new Fields()
        .put("name", queue.name())
        .put("kind", Fields.text(queue.kind()))
        .put("depth", queue.depth())
        .age("oldestAge", queue.oldestAge())
        .put("claims", queue.claims())
        .put("waitingConsumers", queue.waitingConsumers())
        .put("deadLetters", queue.deadLetters())
        .toMap();
  }

  static Map<String, Object> claim(ClaimedItem claim) {
    return new Fields()
        .put("id", claim.id())
        .put("instance", claim.instance())
        .put("lease", claim.lease().toString())
        .since(claim.age())
        .age("age", claim.age())
        .put("deliveries", claim.deliveries())
        .toMap();
  }

  static Map<String, Object> deadLetter(DeadItem item, String queue, ValueMask mask) {
    String payload =
        Fields.text(item.valueStart(), item.valueStart().length() == item.valueBytes());
    return new Fields()
        .put("id", item.id())
        .put("time", item.reason().map(DeadLetter::time))
        .put("deliveries", item.reason().map(DeadLetter::deliveries))
        .put("error", item.reason().map(reason -> mask.error(queue, payload, reason.error())))
        .put("value", mask.value(queue, payload))
        .put("valueBytes", item.valueBytes())
        .toMap();
  }

  static Map<String, Object> configuration(
      ConfigStatus status, Caller caller, UnaryOperator<String> names) {
    return new Fields()
        .put("prefix", names.apply(Fields.text(status.prefix())))
        .put("revision", status.revision())
        .put("inEffect", status.inEffect())
        .put(
            "rejection",
            status.rejection().map(why -> caller.maskRejection(status.prefix(), Map.of(), why)))
        .put("unread", status.unread().stream().map(names).toList())
        .toMap();
  }

  static Map<String, Object> setting(
      ConfigSetting setting, Bytes prefix, ValueMask mask, UnaryOperator<String> names) {
    Function<Bytes, String> shown = value -> mask.setting(prefix, setting.name(), value);
    return new Fields()
        .put("name", names.apply(setting.name()))
        .put("type", setting.type())
        .put("defaultValue", setting.defaultValue().map(shown))
        .put("effectiveValue", setting.effectiveValue().map(shown))
        .put("state", setting.state().name())
        .put("related", setting.related().map(names))
        .put("note", SettingText.note(setting, names))
        .toMap();
  }

  static Map<String, Object> change(
      ConfigChange change, Bytes prefix, ValueMask mask, UnaryOperator<String> names) {
    return new Fields()
        .put("revision", change.revision())
        .put("time", change.time())
        .put("instance", change.instance())
        .put("user", change.user())
        .put("edits", change.edits().stream().map(edit -> edit(edit, prefix, mask, names)).toList())
        .toMap();
  }

  private static Map<String, Object> edit(
      ConfigChange.Edit edit, Bytes prefix, ValueMask mask, UnaryOperator<String> names) {
    return new Fields()
        .put("name", names.apply(edit.name()))
        .put("before", edit.before().map(value -> mask.setting(prefix, edit.name(), value)))
        .put("after", edit.after().map(value -> mask.setting(prefix, edit.name(), value)))
        .toMap();
  }

  static Map<String, Object> usage(Usage usage, UnaryOperator<String> names) {
    return new Fields()
        .put("total", part(usage.total(), names))
        .put("parts", usage.parts().stream().map(part -> part(part, names)).toList())
        .put("exact", usage.isExact())
        .toMap();
  }

  private static Map<String, Object> part(Usage.Part part, UnaryOperator<String> names) {
    return new Fields()
        .put("prefix", names.apply(Fields.text(part.prefix())))
        .put("keys", part.keys())
        .put("currentBytes", part.currentBytes())
        .put("historyBytes", part.historyBytes())
        .toMap();
  }
}
