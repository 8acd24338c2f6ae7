<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>store-raft</artifactId>
  <name>Replistore :: store-raft</name>
  <description>Replistore on a group of nodes: the engine replicated by Raft.</description>

  <properties>
    <test.forks>3</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-core</artifactId>
    </dependency>
    <!-- jraft and its dependencies, relocated into one jar. -->
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-raft-kernel</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <!-- Nullness annotations, for the compiler only: provided keeps them out of a consumer's tree. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-core</artifactId>
      <classifier>testkit</classifier>
      <scope>test</scope>
    </dependency>
    <!-- The testkit reads the recordings with it. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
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
    <!-- The tests log errors only; see test.log.level in the root pom. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- The public API. -->
          <sourceFileIncludes>
            <include>io/replistore/raft/*.java</include>
            <include>io/replistore/raft/testing/*.java</include>
          </sourceFileIncludes>
          <!-- Javadoc treats the sources as a module with the same requirements as its jars. -->
          <additionalOptions>
            <additionalOption>--add-modules</additionalOption>
            <additionalOption>java.naming</additionalOption>
            <additionalOption>--add-reads</additionalOption>
            <additionalOption>io.replistore.raft=java.naming</additionalOption>
          </additionalOptions>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${test.forks}</forkCount>
          <!-- Starts the cluster tests first, so that no JVM waits for timers alone at the end. -->
          <runOrder>alphabetical</runOrder>
          <!-- Beside other modules, the tests can outlast any fixed limit; StuckTestGuard watches each. -->
          <forkedProcessTimeoutInSeconds>0</forkedProcessTimeoutInSeconds>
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
                <manifestEntries>
                  <Automatic-Module-Name>io.replistore.raft</Automatic-Module-Name>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
          <!-- The tests of store-simulator use its helpers. See store-core/pom.xml on the
               classifier. -->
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
    <profile>
      <id>outside</id>
      <properties>
        <!-- Most tagged tests wait for timers and cluster members, not for a CPU. -->
        <test.forks>5</test.forks>
      </properties>
    </profile>
  </profiles>
</project>
