package io.replistore.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * What a scanner sees of a jar that bundles libraries.
 *
 * @param versions the version of each artifact ID
 */
public record BundledJar(Map<String, String> versions, String notice) {
  private static final Pattern LICENCE = Pattern.compile("licenses/\\S+\\.txt|\\S+-LICENSE");

  /** Reads the jar, and asserts that it has our licence and those that its NOTICE names. */
  public static BundledJar verify(Path file) throws IOException {
    try (ZipFile jar = new ZipFile(file.toFile())) {
      String notice = text(jar, "NOTICE");
      assertThat(notice).startsWith("Replistore");
      assertThat(text(jar, "LICENSE")).contains("Apache License");
      for (Matcher licence = LICENCE.matcher(notice); licence.find(); ) {
        assertThat(text(jar, licence.group())).isNotBlank();
      }
      Map<String, String> versions = new TreeMap<>();
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith("/pom.properties")) {
          Properties pom = new Properties();
          pom.load(jar.getInputStream(entry));
          versions.put(pom.getProperty("artifactId"), pom.getProperty("version"));
        }
      }
      return new BundledJar(versions, notice);
    }
  }

  private static String text(ZipFile jar, String name) throws IOException {
    ZipEntry entry = jar.getEntry("META-INF/" + name);
    assertThat(entry).as("%s in %s", name, jar.getName()).isNotNull();
    return new String(jar.getInputStream(entry).readAllBytes(), UTF_8);
  }
}
