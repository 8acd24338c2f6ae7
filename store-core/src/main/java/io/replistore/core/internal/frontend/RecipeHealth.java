package io.replistore.core.internal.frontend;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.config.ConfigRejection;
import io.replistore.core.internal.recipes.config.OpenConfigViews;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** What the recipes of one {@link Frontend} report to the health of their member or client. */
public final class RecipeHealth {
  private final BlockedRecipes blocked = new BlockedRecipes();
  private final OpenConfigViews configViews = new OpenConfigViews();

  /** The alarms that recipes raise now. */
  public Set<Alarm> alarms() {
    Set<Alarm> alarms = EnumSet.noneOf(Alarm.class);
    if (!rejectedConfigurations().isEmpty()) {
      alarms.add(Alarm.CONFIG_REJECTED);
    }
    if (!blocked.isEmpty()) {
      alarms.add(Alarm.RECIPE_BLOCKED);
    }
    return alarms;
  }

  /** The configurations whose stored values are invalid, by prefix. */
  public Map<Bytes, ConfigRejection> rejectedConfigurations() {
    return configViews.byPrefix();
  }

  public BlockedRecipes blocked() {
    return blocked;
  }

  OpenConfigViews configViews() {
    return configViews;
  }
}
