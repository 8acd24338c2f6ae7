package io.replistore.core.internal.recipes.config;

import io.replistore.api.Revision;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigVersion;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a configuration view.
 *
 * @param number counts the states of a view. Revisions cannot order them: a repair may lower them
 * @param stored the newest content that was accepted or rejected
 * @param valid the last valid configuration
 * @param rejected why the newest content is invalid; empty if it is valid
 * @param masked {@code rejected} without the values, for the application, which logs it
 * @param tracked what the reader has asked for in the newest content, up to a failure
 */
record ConfigState<T>(
    long number,
    StoredValues stored,
    Optional<ValidContent<T>> valid,
    Optional<ConfigRejection> rejected,
    Optional<ConfigRejection> masked,
    Optional<TrackedValues> tracked) {
  static <T> ConfigState<T> nothing() {
    return new ConfigState<>(
        0,
        StoredValues.NONE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** This state without a verdict, for content that only stands for the unknown one. */
  ConfigState<T> unknown() {
    return new ConfigState<>(
        number, stored, Optional.empty(), Optional.empty(), Optional.empty(), tracked);
  }

  /** This state without its content, so that a search for a valid version starts over. */
  ConfigState<T> forgotten() {
    return new ConfigState<>(number, StoredValues.NONE, valid, rejected, masked, tracked);
  }

  Revision revision() {
    return stored.revision();
  }

  /** The names that the reader has ignored; none if it has rejected the content. */
  Set<String> unread() {
    return tracked.filter(one -> rejected.isEmpty()).map(TrackedValues::unread).orElse(Set.of());
  }

  /** Why the newest content is invalid, without its values. */
  Optional<String> reason() {
    return rejected.map(rejection -> RejectionText.of(rejection.cause(), stored.content()));
  }

  Optional<ConfigVersion<T>> current() {
    return valid.map(ValidContent::version);
  }

  /** This state, but with the configuration object of {@code before} if the two are equal. */
  ConfigState<T> reusing(ConfigState<T> before) {
    return new ConfigState<>(number, stored, valid.map(before::reuse), rejected, masked, tracked);
  }

  private ValidContent<T> reuse(ValidContent<T> next) {
    T value = next.version().value();
    T kept = current().map(ConfigVersion::value).filter(value::equals).orElse(value);
    return new ValidContent<>(
        new ConfigVersion<>(kept, next.version().revision()), next.content(), next.tracked());
  }
}
