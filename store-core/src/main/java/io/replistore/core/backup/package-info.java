/** Takes, stores, merges, compares and restores backups. */
@NullMarked
package io.replistore.core.backup;

import org.jspecify.annotations.NullMarked;
