<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>store-core</artifactId>
  <name>Replistore :: store-core</name>
  <description>The engine of Replistore: multi-version store, watches and leases, without consensus.</description>

  <dependencies>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- Only stores on disk need it, so store-raft brings it. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <!-- Nullness annotations, for the compiler only: provided keeps them out of a consumer's tree. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Reads the recordings of the conformance tests. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Runs short random programs on several threads and checks that the results are
         linearizable. -->
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Tests the JDK's contracts for collections and null arguments. -->
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava-testlib</artifactId>
      <version>${guava-testlib.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.jspecify</groupId>
          <artifactId>jspecify</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The tests log errors only; see test.log.level in the root pom. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Guava's testlib needs JUnit 4. JunitVersionTest keeps our own tests from using it. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>enforce</id>
            <configuration>
              <rules>
                <bannedDependencies>
                  <includes>
                    <include>junit:junit:*:jar:test</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- The public API. -->
          <sourceFileIncludes>
            <include>io/replistore/core/*.java</include>
            <include>io/replistore/core/testing/*.java</include>
            <include>io/replistore/core/time/*.java</include>
          </sourceFileIncludes>
          <!-- Javadoc treats the sources as a module with the same requirements as its jars. -->
          <additionalOptions>
            <additionalOption>--add-modules</additionalOption>
            <additionalOption>java.management</additionalOption>
            <additionalOption>--add-reads</additionalOption>
            <additionalOption>io.replistore.core=java.management</additionalOption>
          </additionalOptions>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Most tests keep one CPU busy, and some only wait: one JVM more than the two CPUs
               of a small machine. -->
          <forkCount>3</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <archive>
                <!-- Inflating classes would slow down startup. -->
                <compress>false</compress>
                <manifest>
                  <!-- Backups record which version wrote them. -->
                  <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                </manifest>
                <manifestEntries>
                  <Automatic-Module-Name>io.replistore.core</Automatic-Module-Name>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
          <!-- The contract tests and their helpers, which store-raft runs as well. The classifier
               is not the usual "tests": Maven cannot resolve that one before test-compile, and then
               `compile exec:java` over the reactor fails in store-raft. Packed right after
               compiling, so that `test` finds it too. -->
          <execution>
            <id>testkit</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <classifier>testkit</classifier>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For .ci/mutation, which selects the classes and the tests. -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest-plugin.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
            <configuration>
              <!-- Too slow to run for each mutant. -->
              <excludedTestClasses>*LinearizabilityTest,*ModelTest,*ScaleTest,*StructureTest,*ThreadsTest,*.RocksDb*</excludedTestClasses>
              <excludedGroups>${test.excluded}</excludedGroups>
              <parseSurefireConfig>false</parseSurefireConfig>
              <!-- JUnit interrupts a blocked test before PIT's timeout, which costs a new JVM. -->
              <argLine>${test.jvm.quick} -ea -Xmx1g -Djunit.jupiter.execution.timeout.default=10s -Dorg.slf4j.simpleLogger.defaultLogLevel=off</argLine>
              <timeoutConstant>12000</timeoutConstant>
              <threads>3</threads>
              <outputFormats>HTML,XML</outputFormats>
            </configuration>
            <executions>
              <execution>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
