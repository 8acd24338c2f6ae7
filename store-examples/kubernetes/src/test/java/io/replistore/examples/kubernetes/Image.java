package io.replistore.examples.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows the Dockerfile without Docker, in a plain directory. */
final class Image {
  private static final Path SCRIPT =
      Path.of("src", "test", "resources", "run-as-container.sh").toAbsolutePath();

  private final Path root;
  private final List<String> lines =
      Files.readString(Path.of("Dockerfile")).replace("\\\n", "").lines().toList();

  private Image(Path root) throws IOException {
    this.root = root;
  }

  /** Executes the Dockerfile's instructions, except for those that the base image covers. */
  static Image build(Path root) throws IOException, InterruptedException {
    Image image = new Image(root);
    for (String directory :
        List.of("usr", "proc", "dev", "etc", "tmp", "data", "certificates", "app")) {
      Files.createDirectories(root.resolve(directory));
    }
    Files.createSymbolicLink(root.resolve("lib"), Path.of("usr", "lib"));
    Files.createSymbolicLink(root.resolve("lib64"), Path.of("usr", "lib64"));
    image.linkJava();
    image.copyJars();
    image.run("echo " + image.line("RUN echo "));
    return image;
  }

  private String line(String begin) {
    return lines.stream()
        .filter(line -> line.startsWith(begin))
        .findFirst()
        .orElseThrow()
        .substring(begin.length());
  }

  private void linkJava() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(line("RUN jlink ").split(" ")));
    int output = command.indexOf("--output") + 1;
    command.set(output, root + command.get(output));
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "jlink").toString());
    command.add("-J-XX:TieredStopAtLevel=1");
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  private void copyJars() throws IOException {
    String[] words = line("COPY target").split(" ");
    assertThat(words).containsExactly("/jars", "target/store-example-kubernetes-*.jar", "/app/");
    copy(Path.of("target", "jars"), "*.jar");
    copy(Path.of("target"), "store-example-kubernetes-*.jar");
  }

  private void copy(Path from, String pattern) throws IOException {
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(from, pattern)) {
      for (Path jar : jars) {
        Files.copy(jar, root.resolve("app").resolve(jar.getFileName()));
      }
    }
  }

  /** Runs a shell command as the build does: as root, with the image writable. */
  private void run(String command) throws IOException, InterruptedException {
    String script =
        """
        set -e
        mount --make-rprivate /
        mount --bind -o ro /usr "$0/usr"
        mount --rbind /proc "$0/proc"
        mount --rbind /dev "$0/dev"
        exec chroot "$0" sh -c "$1"
        """;
    ProcessBuilder shell =
        new ProcessBuilder("unshare", "--mount", "sh", "-c", script, root.toString(), command);
    shell.environment().keySet().retainAll(Set.of("PATH"));
    Process process = shell.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  /** A container of this image, see {@link SmallKubernetes.Containers}. */
  ProcessBuilder container(
      Map<String, String> environment, Path volume, Path certificates, Path etc)
      throws IOException {
    String user = line("USER ");
    Files.setAttribute(volume, "unix:uid", Integer.parseInt(user.split(":")[0]));
    Files.writeString(etc.resolve("nsswitch.conf"), "hosts: files\n");
    List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", SCRIPT.toString()));
    for (Path directory : List.of(root, volume, certificates, etc)) {
      command.add(directory.toString());
    }
    command.add(user);
    command.addAll(List.of(new Gson().fromJson(line("ENTRYPOINT "), String[].class)));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder.environment().putAll(environment);
    // A pod would silently start without a cache that does not fit.
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:AOTMode=on");
    return builder;
  }
}
