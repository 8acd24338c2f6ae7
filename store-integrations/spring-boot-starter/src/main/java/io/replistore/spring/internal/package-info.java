/** Runs the methods with {@code @OnLeader} and {@code @OnPartitions}. Not part of the API. */
@NullMarked
package io.replistore.spring.internal;

import org.jspecify.annotations.NullMarked;
