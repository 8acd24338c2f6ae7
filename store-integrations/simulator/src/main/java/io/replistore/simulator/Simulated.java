package io.replistore.simulator;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that runs once per seed in a deterministic simulation. The seed decides the order of all
 * threads, all random numbers and all faults, and time is simulated.
 *
 * <pre>{@code
 * @Simulated(seeds = 100)
 * void survivesFaults(Simulation simulation) {
 *   SimulatedCluster cluster = simulation.cluster(o -> o.application(store -> run(store)));
 *   cluster.injectFaults(Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * <p>On a method it replaces {@code @Test}. On a class it applies to all test methods, including
 * parameterized ones. The seeds run in another JVM, each with a new instance of the class and all
 * its life cycle methods. Field initializers also run in the build's JVM, so open resources in
 * {@code @BeforeEach}. A failure names its seed, which {@code -Dreplistore.seed} repeats.
 *
 * <p>With {@code @SpringBootTest}, each seed gets a new context. That context belongs to the test,
 * so it has simulated threads and time, but no faults. Use {@code replistore.mode=memory} there,
 * because Spring also loads the context once in the build's JVM, outside the simulation.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
@ExtendWith(SimulatedExtension.class)
@Test
public @interface Simulated {
  /** How many seeds to run, beginning with 1. */
  int seeds() default 10;

  /** After how many simulated minutes a seed fails. */
  int minutesMax() default 30;
}
