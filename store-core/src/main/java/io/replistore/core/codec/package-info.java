/**
 * The on-disk layout of every key and value, each with a format version, all big-endian. May import
 * {@code members} and the API's value types.
 */
@NullMarked
package io.replistore.core.codec;

import org.jspecify.annotations.NullMarked;
