package io.replistore.simulator.worker;

import io.replistore.simulator.agent.Agent;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The command line of a worker: this JVM's options and class path, plus the agent. */
final class WorkerCommand {
  private static final String RUNTIME = "io/replistore/simulator/runtime";

  /** Whatever could differ between two machines or two runs is fixed. */
  private static final List<String> OPTIONS =
      List.of(
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=2",
          "-XX:ActiveProcessorCount=2",
          "-Xmx1g",
          "-XX:-OmitStackTraceInFastThrow",
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=0",
          // Mockito would otherwise wait for another JVM to attach its agent.
          "-Djdk.attach.allowAttachSelf=true",
          "-XX:+EnableDynamicAgentLoading",
          "--enable-native-access=ALL-UNNAMED",
          "-XX:+UseSerialGC");

  private static final Pattern INHERITED_OPTION =
      Pattern.compile(
          "-D.*|-(ea|da|enableassertions|disableassertions)(:.*)?|-XX:Tier.*|-XX:.UseTransparentHugePages|--add-(opens|exports)=(java|jdk)\\..*|--enable-preview");

  /** Properties that the JVM sets itself. */
  private static final Pattern OWN_PROPERTY =
      Pattern.compile("(java|jdk|sun|os|user|file|line|path|native|std(in|out|err)|surefire)\\..*");

  /** Build tools load these apart from the test's class path. */
  private static final List<String> NEEDED =
      List.of(
          "org.junit.platform.launcher.Launcher",
          "org.junit.platform.engine.TestEngine",
          "org.junit.jupiter.engine.JupiterTestEngine");

  private WorkerCommand() {}

  /** Prepares {@code directory} for a worker, and returns the command. */
  static List<String> prepare(Path directory) throws IOException {
    Path agent = writeAgent(directory);
    List<String> arguments = new ArrayList<>();
    if (WorkerCommand.class.desiredAssertionStatus()) {
      arguments.add("-ea"); // Surefire enables assertions in its class loader, without an option.
    }
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(INHERITED_OPTION.asMatchPredicate())
        .forEach(arguments::add);
    System.getProperties().stringPropertyNames().stream()
        .filter(OWN_PROPERTY.asMatchPredicate().negate())
        .forEach(name -> arguments.add("-D" + name + "=" + System.getProperty(name)));
    arguments.addAll(OPTIONS);
    Coverage.workerOption().ifPresent(arguments::add);
    Stream.of(Settings.get("replistore.simulator.jvm").orElse("").split("\\s+"))
        .filter(option -> !option.isEmpty())
        .forEach(arguments::add);
    arguments.addAll(
        List.of(
            "-D" + Worker.PROPERTY + "=" + directory,
            "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")),
            "-Xbootclasspath/a:" + agent,
            "-javaagent:" + agent,
            "-cp",
            String.join(File.pathSeparator, classPath()),
            Worker.class.getName()));
    Path file = directory.resolve("arguments");
    Charset charset = Charset.forName(System.getProperty("native.encoding"));
    Files.write(file, arguments.stream().map(WorkerCommand::quote).toList(), charset);
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + file);
  }

  private static String quote(String argument) {
    return '"'
        + argument
            .replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("\n", "\\n")
            .replace("\r", "\\r")
        + '"';
  }

  private static Set<String> classPath() throws IOException {
    Set<String> entries = new LinkedHashSet<>();
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    if (loader instanceof URLClassLoader isolated) {
      for (URL url : isolated.getURLs()) {
        entries.add(pathOf(url).toString());
      }
    }
    for (String property : List.of("java.class.path", "jdk.module.path")) {
      entries.addAll(List.of(System.getProperty(property, "").split(File.pathSeparator, -1)));
    }
    entries.remove("");
    for (String name : NEEDED) {
      try {
        entries.add(homeOf(Class.forName(name, false, loader)).toString());
      } catch (ClassNotFoundException e) {
        throw new IOException(
            name
                + " is missing; add junit-platform-launcher and junit-jupiter-engine to the test dependencies",
            e);
      }
    }
    return entries;
  }

  private static Path homeOf(Class<?> type) throws IOException {
    return pathOf(type.getProtectionDomain().getCodeSource().getLocation());
  }

  private static Path pathOf(URL url) throws IOException {
    try {
      return Path.of(url.toURI());
    } catch (URISyntaxException e) {
      throw new IOException("not a class path entry: " + url, e);
    }
  }

  /** A jar that names the agent, and holds the classes for the boot class path. */
  private static Path writeAgent(Path directory) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
    manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
    Path jar = directory.resolve("agent.jar");
    Path home = homeOf(WorkerCommand.class);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        FileSystem zip = Files.isDirectory(home) ? null : FileSystems.newFileSystem(home);
        Stream<Path> classes =
            Files.list(zip == null ? home.resolve(RUNTIME) : zip.getPath(RUNTIME))) {
      for (Path file : classes.toList()) {
        out.putNextEntry(new JarEntry(RUNTIME + "/" + file.getFileName()));
        Files.copy(file, out);
      }
    }
    return jar;
  }
}
