/** A service in several processes, each with a member of the store inside. */
@NullMarked
package io.replistore.examples.service;

import org.jspecify.annotations.NullMarked;
