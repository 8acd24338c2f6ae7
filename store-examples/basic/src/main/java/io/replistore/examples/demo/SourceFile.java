package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import java.nio.file.Path;

/**
 * A file on disk, and the key that it gets.
 *
 * @param key the prefix of all files, the name of the folder, and the path in it
 * @param path where the file is
 */
record SourceFile(Bytes key, Path path) {}
