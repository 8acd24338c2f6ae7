/** The exceptions of the store. Their classes indicate whether a request may have been applied. */
@NullMarked
package io.replistore.api.error;

import org.jspecify.annotations.NullMarked;
