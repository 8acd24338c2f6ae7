/**
 * The storage that keeps everything on the heap, for tests and for stores that need no disk. Loads
 * no native code.
 */
@NullMarked
package io.replistore.core.internal.store.storage.memory;

import org.jspecify.annotations.NullMarked;
