<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>store-integrations</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>
  <artifactId>store-module</artifactId>
  <name>Replistore :: store-module</name>
  <description>The one module that an application on the module path requires.</description>

  <properties>
    <module.name>io.replistore</module.name>
    <!-- It needs the other modules' jars, which the profile `outside` has built by then. -->
    <skipITs>true</skipITs>
    <!-- There is no class to document. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-raft</artifactId>
    </dependency>
    <!-- RocksDB without the native libraries of macOS, Windows and musl. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>${rocksdb.version}</version>
      <classifier>linux64</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Maven Central requires a javadoc jar regardless. -->
          <execution>
            <id>javadoc</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>javadoc</classifier>
              <classesDirectory>${project.basedir}/src/main/java</classesDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>outside</id>
      <properties>
        <skipITs>${skipTests}</skipITs>
      </properties>
    </profile>
  </profiles>
</project>
