/** A complete Spring Boot application in one file. */
@NullMarked
package io.replistore.examples.visits;

import org.jspecify.annotations.NullMarked;
