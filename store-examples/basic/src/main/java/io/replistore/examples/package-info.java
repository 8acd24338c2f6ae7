/** Small example programs. Start with {@code Quickstart}. */
@NullMarked
package io.replistore.examples;

import org.jspecify.annotations.NullMarked;
