/** Measures quota usage by prefix at a bounded cost, without any work on the write path. */
@NullMarked
package io.replistore.core.internal.store.mvcc.usage;

import org.jspecify.annotations.NullMarked;
