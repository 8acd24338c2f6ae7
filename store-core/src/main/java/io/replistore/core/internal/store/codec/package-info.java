/** The on-disk layout of every key and value, each with a format version, all big-endian. */
@NullMarked
package io.replistore.core.internal.store.codec;

import org.jspecify.annotations.NullMarked;
