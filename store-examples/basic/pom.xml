<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>store-examples</artifactId>
  <name>Replistore :: store-examples</name>
  <description>Small programs that show Replistore at work; not published.</description>

  <properties>
    <!-- ./mvnw -pl store-examples/basic -am compile exec:java -->
    <exec.skip>false</exec.skip>
    <!-- A thread that outlives the demo must not hold up or fail the build. -->
    <exec.cleanupDaemonThreads>false</exec.cleanupDaemonThreads>
    <!-- For the tests, which mostly wait for their members. -->
    <forkCount>2</forkCount>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <!-- The demo builds all of these, whatever their scope. An example that needs another module
       belongs in ../advanced. -->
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

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <archive>
                <manifestEntries>
                  <Automatic-Module-Name>io.replistore.examples</Automatic-Module-Name>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
