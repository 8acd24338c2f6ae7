/**
 * Watch delivery: matches changes to watchers, calls listeners in order, and lets slow watchers
 * catch up. Declares its own interface to the history and does not depend on storage.
 */
@NullMarked
package io.replistore.core.internal.store.watch;

import org.jspecify.annotations.NullMarked;
