package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.InvalidChange;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import java.util.Optional;

/** Passes content to the application's reader, and turns the result into a verdict. */
record ConfigEvaluator<T>(Bytes prefix, ConfigReader<T> reader, LastValid<T> lastValid) {
  private static final Log log = Slf4jLog.of(ConfigEvaluator.class);

  ConfigState<T> evaluate(StoredValues stored, ConfigState<T> before, boolean wasLive) {
    ConfigContent content = stored.content();
    Revision revision = stored.revision();
    long number = before.number() + 1;
    TrackedValues values = new TrackedValues(content);
    try {
      ConfigVersion<T> version = new ConfigVersion<>(ConfigContent.read(values, reader), revision);
      return new ConfigState<>(
          number,
          stored,
          Optional.of(new ValidContent<>(version, content, values.finished())),
          Optional.empty(),
          Optional.empty(),
          Optional.of(values));
    } catch (RuntimeException e) {
      boolean isReread = before.valid().isPresent() && stored.isSameAs(before.stored());
      return new ConfigState<>(
          number,
          stored,
          isReread || isDeleted(content)
              ? before.valid()
              : lastValid.before(stored, before, wasLive),
          Optional.of(new ConfigRejection(revision, e)),
          Optional.of(new ConfigRejection(revision, MaskedFailure.of(e, content))),
          Optional.of(values));
    }
  }

  /**
   * A deleted configuration leaves no valid version behind, unless the application needs it to
   * start.
   */
  boolean isDeleted(ConfigContent content) {
    return content.isEmpty() && !(reader instanceof RequiredConfigReader);
  }

  /**
   * Throws if the reader rejects {@code content}. The message omits values, because it is logged.
   */
  void validate(ConfigContent content) {
    try {
      content.readBy(reader);
    } catch (RuntimeException e) {
      String reason =
          "a view rejects these values; nothing was changed: " + RejectionText.of(e, content);
      throw new ConfigRejectedException(
          ConfigUpdater.subject(prefix),
          new InvalidChange(reason, MaskedFailure.of(e, content), StoreException.describe(e)));
    }
  }

  void logRejection(ConfigState<T> state) {
    state
        .reason()
        .ifPresent(reason ->
            log.warn(
                "configuration rejected; {} prefix={} revision={} reason={}",
                state
                    .current()
                    .map(valid -> "that of revision " + valid.revision() + " is in effect")
                    .orElse("no valid one is known, so reading it fails"),
                prefix,
                state.revision(),
                reason));
  }

  UnavailableException unavailable(ConfigState<?> state) {
    RuntimeException cause = state.masked().orElseThrow().cause();
    return new UnavailableException(
        "the configuration under "
            + prefix
            + " is invalid, and no earlier valid one is known; correct the stored values: "
            + state.reason().orElseThrow(),
        cause);
  }
}
