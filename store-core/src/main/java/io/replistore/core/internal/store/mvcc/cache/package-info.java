/** The size-bounded heap caches in front of the storage. */
@NullMarked
package io.replistore.core.internal.store.mvcc.cache;

import org.jspecify.annotations.NullMarked;
