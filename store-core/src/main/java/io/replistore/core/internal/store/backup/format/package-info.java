/** Reads and writes the backup format, specified in {@code docs/internals/backup-format.md}. */
@NullMarked
package io.replistore.core.internal.store.backup.format;

import org.jspecify.annotations.NullMarked;
