<?xml version="1.0" encoding="UTF-8"?>
<!--
  Consumer tests: standalone projects that see the installed artifacts and nothing of this build.

  Before the tests, our artifacts are installed into a repository below target/, against which Maven resolves and
  compiles the projects in src/it. The user's local repository is chained as its tail: third-party artifacts come
  from there, none of ours are written to it, and offline builds work. So the projects' third-party dependencies
  must be there already, which is why they are declared here as well.

  That is slow, so an ordinary build only compiles the tests. The profile `outside` runs them, and so does
  .ci/run: ./mvnw -B verify -Poutside
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>store-it</artifactId>
  <packaging>pom</packaging>
  <name>Replistore :: store-it</name>
  <description>Integration tests outside of the build; not published.</description>

  <properties>
    <invoker-plugin.version>3.11.0</invoker-plugin.version>
    <!-- The class path of an embedded Nacos or a SOFA application. -->
    <stock-jraft.version>1.3.15.bugfix</stock-jraft.version>
    <stock-netty.version>4.1.42.Final</stock-netty.version>
    <!-- The version that rpc-grpc-impl brings. -->
    <stock-grpc.version>1.62.2</stock-grpc.version>
    <it.repository>${project.build.directory}/repository</it.repository>
    <it.projects>${project.build.directory}/outside/it</it.projects>
    <!-- Test tags: `reproducible` builds everything a second time; see the profile. -->
    <it.excluded>reproducible</it.excluded>
    <it.skip>true</it.skip>
    <invoker.skip>${it.skip}</invoker.skip>
    <skipITs>${it.skip}</skipITs>

    <flatten.skip>true</flatten.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <!-- Third-party dependencies need not converge. -->
    <enforcer.skip>true</enforcer.skip>
  </properties>

  <dependencies>
    <!-- Under test. -->
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-bom</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>

    <!-- Needed by the projects. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.alipay.sofa</groupId>
      <artifactId>jraft-core</artifactId>
      <version>${stock-jraft.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.alipay.sofa</groupId>
      <artifactId>rpc-grpc-impl</artifactId>
      <version>${stock-jraft.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-all</artifactId>
      <version>${stock-netty.version}</version>
      <scope>test</scope>
    </dependency>

    <!-- The versions that Maven resolves for an application that declares jraft first; older
         than our managed ones. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>8.8.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.alipay.sofa</groupId>
      <artifactId>hessian</artifactId>
      <version>3.3.6</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>1.7.21</version>
      <scope>test</scope>
    </dependency>

    <!-- Needed by the tests. -->
    <dependency>
      <groupId>io.replistore</groupId>
      <artifactId>store-gateway</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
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
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <phase>test-compile</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Unused here; declared so that the projects find it in the repository. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>needed-by-the-projects</id>
            <phase>initialize</phase>
            <goals>
              <goal>properties</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-invoker-plugin</artifactId>
        <version>${invoker-plugin.version}</version>
        <configuration>
          <projectsDirectory>src</projectsDirectory>
          <pomIncludes>
            <pomInclude>it/pom.xml</pomInclude>
          </pomIncludes>
          <cloneProjectsTo>${project.build.directory}/outside</cloneProjectsTo>
          <localRepositoryPath>${it.repository}</localRepositoryPath>
          <goals>
            <goal>compile</goal>
          </goals>
          <properties>
            <maven.repo.local.tail>${settings.localRepository}</maven.repo.local.tail>
          </properties>
          <showErrors>true</showErrors>
        </configuration>
        <executions>
          <execution>
            <id>resolve-and-compile-projects</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>install</goal>
              <goal>run</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <excludedGroups>${it.excluded}</excludedGroups>
          <systemPropertyVariables>
            <it.projects>${it.projects}</it.projects>
            <it.root>${maven.multiModuleProjectDirectory}</it.root>
            <it.maven>${maven.home}</it.maven>
            <it.local.repository>${settings.localRepository}</it.local.repository>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes combine.children="append">
              <include>src/it/*/src/main/java/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>outside</id>
      <properties>
        <it.skip>${skipTests}</it.skip>
      </properties>
    </profile>
    <!-- Builds everything a second time, elsewhere, and compares: ./mvnw -Preproducible clean verify -->
    <profile>
      <id>reproducible</id>
      <properties>
        <it.excluded>none</it.excluded>
        <it.skip>${skipTests}</it.skip>
      </properties>
    </profile>
  </profiles>
</project>
