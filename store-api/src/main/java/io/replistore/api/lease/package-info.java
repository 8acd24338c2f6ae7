/** Leases: keys that expire unless they are kept alive. */
@NullMarked
package io.replistore.api.lease;

import org.jspecify.annotations.NullMarked;
