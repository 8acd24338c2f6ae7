/**
 * Connects the methods with {@code @OnLeader} and {@code @OnPartitions} to Spring's proxies and its
 * scheduler. The job runner of {@code store-core} decides where and when they run.
 */
@NullMarked
package io.replistore.spring.internal.jobs;

import org.jspecify.annotations.NullMarked;
