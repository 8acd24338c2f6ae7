/**
 * A member of a replicated store in each instance of a Spring Boot application. Its beans are
 * auto-configured; applications use {@link io.replistore.spring.OnLeader}, {@link
 * io.replistore.spring.OnPartitions}, {@link io.replistore.spring.LeaderElections} and {@link
 * io.replistore.spring.LiveConfigurations}.
 */
@NullMarked
package io.replistore.spring;

import org.jspecify.annotations.NullMarked;
