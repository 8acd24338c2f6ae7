package io.replistore.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects parameters into the tests of a class, or into one test, by type:
 *
 * <ul>
 *   <li>{@code ReplicatedStore}: a new in-memory store
 *   <li>{@code ManualTicker}: the clock of that store, which then only the test advances. Without
 *       this parameter the store uses the system clock
 *   <li>{@code TestStore}: a new in-memory store that the test can make fail. The {@code
 *       ReplicatedStore} and the {@code ManualTicker} are then its {@code store()} and {@code
 *       clock()}
 *   <li>{@code TestCluster}: a new in-memory cluster of three members, which has its own stores;
 *       needs store-raft
 *   <li>{@link EtcdEndpoint}: a URL on loopback at which etcd clients reach the store of the test;
 *       needs store-gateway
 * </ul>
 *
 * <p>Everything is closed after the test. If the test has failed, the content of the store and the
 * state of each member or instance are first printed to standard error. Tests may run in parallel.
 *
 * <p>Constructors and methods such as {@code @BeforeEach} receive the objects of their test.
 * Objects that are injected into {@code @BeforeAll} are shared by all tests of the class.
 *
 * <p>In a Spring test, such as a {@code @SpringBootTest}, whose context has a {@code
 * ReplicatedStore}, that bean is injected instead and stays open. A {@code ManualTicker} must then
 * be a bean too, or the clock of a {@code TestStore} bean, which is also injected.
 *
 * <p>To set options, register a {@link ReplistoreExtension} instead.
 *
 * <pre>{@code
 * @ReplistoreTest
 * class SessionsTest {
 *   @Test
 *   void login_tenMinutesLater_isForgotten(ReplicatedStore store, ManualTicker clock) {
 *     Sessions sessions = new Sessions(store);
 *     sessions.login("ann");
 *     clock.advance(Duration.ofMinutes(11));
 *     assertFalse(sessions.isLoggedIn("ann"));
 *   }
 * }
 * }</pre>
 */
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(ReplistoreExtension.class)
public @interface ReplistoreTest {}
