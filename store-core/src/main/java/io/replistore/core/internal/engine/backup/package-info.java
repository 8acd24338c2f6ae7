/** Takes backups of a running member, on request and on a schedule. */
@NullMarked
package io.replistore.core.internal.engine.backup;

import org.jspecify.annotations.NullMarked;
