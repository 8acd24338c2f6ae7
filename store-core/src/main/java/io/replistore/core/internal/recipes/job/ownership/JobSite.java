package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.coordination.SessionRecipes;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.SessionSource;

/**
 * The store in which jobs are owned and recorded.
 *
 * @param recipes provides the elections and partition groups
 * @param blocked where jobs report to the store's health
 * @param declared where jobs are registered for the list of problems
 * @param identity the same object for all sites whose instances need distinct names
 */
public record JobSite(
    SessionRecipes recipes,
    RecipeStore store,
    BlockedRecipes blocked,
    DeclaredJobs declared,
    Object identity) {

  public static JobSite of(SessionRecipes recipes, SessionSource sessions) {
    return new JobSite(
        recipes,
        sessions.store(),
        sessions.registry().blocked(),
        DeclaredJobs.of(sessions),
        sessions.registry());
  }
}
