package io.replistore.core.internal.recipes.config;

import io.replistore.api.Revision;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.view.LiveView;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a view reports about itself: its rejections, its settings and the version in effect. */
public final class ViewStatus<T> {
  private final LiveView view;
  private final Supplier<ConfigState<T>> known;

  /** Null if the application uses each version as soon as the view accepts it. */
  private volatile @Nullable Use<T> use;

  private record Use<T>(
      ConfigVersion<T> version, boolean isBehind, @Nullable ConfigRejection rejection) {}

  ViewStatus(LiveView view, Supplier<ConfigState<T>> known) {
    this.view = view;
    this.known = known;
  }

  /**
   * Sets the version in effect. For the Spring Boot starter, whose beans copy the values.
   *
   * @param isBehind whether some beans lack the current values, even if {@code version} has them
   * @param rejection why the application rejects values that its reader accepts
   */
  public void reportUse(
      ConfigVersion<T> version, boolean isBehind, @Nullable ConfigRejection rejection) {
    use = new Use<>(version, isBehind, rejection);
  }

  Optional<ConfigRejection> tooLarge() {
    return view.failure()
        .filter(LimitExceededException.class::isInstance)
        .map(failure -> new ConfigRejection(known.get().revision(), failure));
  }

  /** The first rejection, without the values. */
  Optional<ConfigRejection> rejected() {
    return tooLarge().or(known.get()::masked).or(this::rejectionOfUse);
  }

  /** Why the view rejects the stored values, without these values. */
  Optional<String> reason() {
    Optional<String> ofReader =
        tooLarge().map(rejection -> RejectionText.of(rejection.cause())).or(known.get()::reason);
    return Stream.of(ofReader, rejectionOfUse().map(why -> RejectionText.of(why.cause())))
        .flatMap(Optional::stream)
        .reduce((first, second) -> first + "; " + second);
  }

  /** The reader's rejection, unmasked for operators, and then that of the application. */
  List<ConfigRejection> rejections() {
    return Stream.of(tooLarge().or(known.get()::rejected), rejectionOfUse())
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  private Optional<ConfigRejection> rejectionOfUse() {
    return Optional.ofNullable(use).map(Use::rejection);
  }

  /** The version in {@code history} that the application uses. */
  Optional<Revision> inEffect(ConfigHistory history) {
    Use<T> now = use;
    return known
        .get()
        .valid()
        .map(valid ->
            now == null
                    || (!now.isBehind() && now.version().value().equals(valid.version().value()))
                ? history.versionOf(valid)
                : history.versionAt(now.version().revision()));
  }

  /**
   * How the reader uses the valid values.
   *
   * @param content empty if there are none
   */
  record Reading(Optional<ConfigContent> content, List<ConfigSetting> settings) {}

  Reading reading() {
    ConfigState<T> state = known.get();
    // Without valid values, the names up to the failure are those that an operator must set.
    TrackedValues tracked =
        state.valid().map(ValidContent::tracked).or(state::tracked).orElseThrow();
    return new Reading(state.valid().map(ValidContent::content), tracked.settings());
  }
}
