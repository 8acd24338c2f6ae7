/** The parts of the demo: its cluster, its steps and their checks. */
@NullMarked
package io.replistore.examples.demo;

import org.jspecify.annotations.NullMarked;
