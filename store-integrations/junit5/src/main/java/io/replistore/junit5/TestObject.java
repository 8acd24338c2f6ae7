package io.replistore.junit5;

/**
 * A resource that is injected into one test, or shared by all tests of a class. JUnit also closes
 * it automatically if a test ends before its extensions are called.
 */
interface TestObject extends AutoCloseable {
  /** A description of its state, to diagnose a failed test. */
  String report();

  @Override
  void close();
}
