<?xml version="1.0" encoding="UTF-8"?>
<!-- Framework integrations. Each module is a separate artifact, and costs nothing unless it is
     used: libraries that the application has anyway are provided dependencies. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>store-integrations</artifactId>
  <packaging>pom</packaging>
  <name>Replistore :: store-integrations</name>
  <description>The parent of the modules that connect Replistore with other libraries; not published.</description>

  <modules>
    <module>junit5</module>
    <module>simulator</module>
    <module>micrometer</module>
    <module>jpms</module>
    <module>jackson</module>
    <module>spring-boot-starter</module>
    <module>spring-integration</module>
    <module>shedlock</module>
    <module>gateway</module>
    <module>client</module>
  </modules>

  <properties>
    <!-- For each module's jar. -->
    <module.name>io.replistore.integrations</module.name>

    <micrometer.version>1.18.1</micrometer.version>
    <reactor.version>3.9.1</reactor.version>
    <shedlock.version>7.12.0</shedlock.version>
    <shedlock-tests.version>6.6.1</shedlock-tests.version>
    <spring.version>7.1.1</spring.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <spring-integration.version>7.2.1</spring-integration.version>
  </properties>

  <dependencies>
    <!-- Nullness annotations, for the compiler only: provided keeps them out of a consumer's tree. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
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
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
