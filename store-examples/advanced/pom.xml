<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>store-examples-advanced</artifactId>
  <name>Replistore :: store-examples-advanced</name>
  <description>Examples with several processes, the gateway, the client or the simulator; not published.</description>

  <properties>
    <!-- ./mvnw -pl store-examples/advanced -am compile exec:java -Dexec.mainClass=... -->
    <exec.mainClass>io.replistore.examples.GatewayExample</exec.mainClass>
    <exec.skip>false</exec.skip>
    <!-- A thread that outlives an example must not hold up or fail the build. -->
    <exec.cleanupDaemonThreads>false</exec.cleanupDaemonThreads>
    <!-- For the tests, which mostly wait for their members. -->
    <forkCount>2</forkCount>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-gateway</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Nullness annotations, for the compiler only: provided keeps them out of a consumer's tree. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The examples print their own output. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>

    <!-- For its JUnit extensions: timeouts that suit a busy machine, and a guard against stuck
         tests. -->
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-core</artifactId>
      <classifier>testkit</classifier>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-simulator</artifactId>
      <version>${project.version}</version>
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
  </dependencies>
</project>
