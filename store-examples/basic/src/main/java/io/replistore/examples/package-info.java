/** Small example programs. Start with the package {@code shop}. */
@NullMarked
package io.replistore.examples;

import org.jspecify.annotations.NullMarked;
