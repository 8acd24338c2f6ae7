package io.replistore.raft.fault;

import java.util.Random;
import java.util.function.Consumer;

/**
 * A fault that can be injected into members.
 *
 * @param inject injects it, possibly into a random member
 */
record Fault(String name, Consumer<Random> inject) {}
