/**
 * The in-memory store for unit tests, {@link io.replistore.core.InMemoryStore}, and the types that
 * read backups, such as {@link io.replistore.core.Backup} and {@link
 * io.replistore.core.BackupArchive}.
 *
 * <p>The subpackages {@code time} and {@code testing} are public too. Nothing under {@code
 * internal} is API.
 */
@NullMarked
package io.replistore.core;

import org.jspecify.annotations.NullMarked;
