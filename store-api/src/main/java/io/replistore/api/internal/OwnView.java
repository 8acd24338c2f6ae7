package io.replistore.api.internal;

import io.replistore.api.view.ViewOptions;
import java.util.function.UnaryOperator;

/**
 * Marks a view of the store itself, whose user checks its state and must never block. Its snapshot
 * is empty until a leader has confirmed the first load, and it ends when it outgrows its limits.
 * Only for Replistore's own modules: it may change in any release.
 */
public enum OwnView implements UnaryOperator<ViewOptions> {
  OPTIONS;

  @Override
  public ViewOptions apply(ViewOptions defaults) {
    return defaults;
  }
}
