/** The time that an application's unit tests take. */
@NullMarked
package io.replistore.bench.testing;

import org.jspecify.annotations.NullMarked;
