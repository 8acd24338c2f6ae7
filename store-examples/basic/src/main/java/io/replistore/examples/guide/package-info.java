/** The code shown in docs/guide, one class per topic. */
@NullMarked
package io.replistore.examples.guide;

import org.jspecify.annotations.NullMarked;
