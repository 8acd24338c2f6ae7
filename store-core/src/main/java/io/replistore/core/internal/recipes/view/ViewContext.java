package io.replistore.core.internal.recipes.view;

import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import io.replistore.core.time.Ticker;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The parts of the store that a view uses.
 *
 * @param reads reads the range locally
 * @param fresh obtains the newest revision without blocking
 * @param watches watches the range
 * @param listeners calls listeners
 * @param callbacks completes the futures returned to the application
 * @param background runs the listings
 * @param ticker schedules retries
 * @param memory limits the size of a view
 * @param epoch increases when a repair begins; revisions of different epochs are not comparable
 * @param blocked where a view reports that it cannot work
 */
public record ViewContext(
    KeyValueStore reads,
    AsyncKeyValueStore fresh,
    Watches watches,
    Executor listeners,
    Executor callbacks,
    Executor background,
    Ticker ticker,
    MemoryBudget memory,
    LongSupplier epoch,
    BlockedRecipes blocked,
    FirstLoad firstLoad) {}
