/** Measures quota usage by prefix at a bounded cost, without any work on the write path. */
@NullMarked
package io.replistore.core.mvcc.usage;

import org.jspecify.annotations.NullMarked;
