/** Takes, stores, merges, compares and restores backups. */
@NullMarked
package io.replistore.core.internal.store.backup;

import org.jspecify.annotations.NullMarked;
