package io.replistore.junit5;

/**
 * A resource that is injected into one test, or shared by all tests of a class. JUnit closes it
 * when that test or class ends, in the reverse order of creation.
 */
interface TestObject extends AutoCloseable {
  /** A description of its state, to diagnose a failed test. */
  String report();

  /** Throws the first assertion that has failed in a listener or handler since the last call. */
  default void throwFailedAssertion() {}

  @Override
  void close();
}
