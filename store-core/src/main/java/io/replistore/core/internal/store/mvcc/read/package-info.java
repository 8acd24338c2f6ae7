/** Reads keys and ranges at one revision, and evaluates compares. */
@NullMarked
package io.replistore.core.internal.store.mvcc.read;

import org.jspecify.annotations.NullMarked;
