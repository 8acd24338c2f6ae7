<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>store-integrations</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>
  <artifactId>store-spring-integration</artifactId>
  <name>Replistore :: store-spring-integration</name>
  <description>Locks and leader events for Spring Integration.</description>

  <properties>
    <module.name>io.replistore.spring.integration</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-api</artifactId>
    </dependency>
    <!-- The application provides the version. -->
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-core</artifactId>
      <version>${spring-integration.version}</version>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
