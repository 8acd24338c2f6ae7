package io.replistore.it;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** A git repository with the scripts of {@code .ci}, in which tests stub what the scripts call. */
final class ScriptRepository {
  private final Path root;

  ScriptRepository(Path root) throws IOException, InterruptedException {
    this.root = root;
    Path scripts = Path.of(System.getProperty("it.root"), ".ci");
    for (String name :
        List.of(
            "run",
            "release",
            "version",
            "lib/build.sh",
            "lib/releases.sh",
            "lib/report.sh",
            "lib/reports.pl")) {
      writeExecutable(".ci/" + name, Files.readString(scripts.resolve(name)));
    }
    write(".gitignore", "target\n");
    shell("git init -q && git config user.name test && git config user.email test@localhost");
  }

  void write(String file, String content) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, content);
  }

  /** Replaces a program by a shell script. The directory {@code bin} is first on the path. */
  void stub(String file, String script) throws IOException {
    writeExecutable(file, "#!/usr/bin/env bash\n" + script + "\n");
  }

  void commit() throws IOException, InterruptedException {
    shell("git add -A && git commit -q -m test");
  }

  /** Returns the output of the command, whose last line is {@code exit} and its status. */
  String run(String command) throws IOException, InterruptedException {
    return shell(command + "; echo exit $?");
  }

  /** Returns the output of the command, which must succeed. */
  String shell(String command) throws IOException, InterruptedException {
    Map<String, String> environment =
        Map.of(
            "PATH",
            root.resolve("bin") + File.pathSeparator + System.getenv("PATH"),
            "JAVA_HOME",
            System.getProperty("java.home"),
            "GIT_CONFIG_GLOBAL",
            "/dev/null");
    return Programs.run(List.of("bash", "-c", command), root, environment).strip();
  }

  private void writeExecutable(String file, String content) throws IOException {
    write(file, content);
    Files.setPosixFilePermissions(root.resolve(file), PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
