<?xml version="1.0" encoding="UTF-8"?>
<!-- One jar with grpc-java and its dependencies, relocated below io.replistore.gateway.shaded,
     and etcd's protocol messages, generated from src/main/protobuf. Built like
     store-raft-kernel, whose README.md explains why compile, jar and shade all run before the
     compile phase ends. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>store-gateway-kernel</artifactId>
  <name>Replistore :: store-gateway-kernel</name>
  <description>grpc-java and its dependencies, relocated: an internal part of Replistore, without an API of its own.</description>

  <properties>
    <shaded>io.replistore.gateway.shaded</shaded>

    <grpc.version>1.86.0</grpc.version>
    <common-protos.version>2.85.0</common-protos.version>
    <errorprone-annotations.version>2.54.0</errorprone-annotations.version>
    <gson.version>2.15.0</gson.version>
    <guava.version>33.8.0-jre</guava.version>

    <bundle.phase>generate-resources</bundle.phase>
    <!-- SLF4J, and annotations for compilers. -->
    <bundle.excluded>org.slf4j,com.google.android,com.google.code.findbugs,org.codehaus.mojo,org.jspecify</bundle.excluded>

    <!-- Third-party and generated code is exempt from our formatter and checks. -->
    <spotless.check.skip>true</spotless.check.skip>
    <spotless.apply.skip>true</spotless.apply.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <!-- Newer than the versions that gRPC brings. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.api.grpc</groupId>
        <artifactId>proto-google-common-protos</artifactId>
        <version>${common-protos.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone-annotations.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Not bundled. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>enforce</id>
            <configuration>
              <rulesToSkip>dependencyConvergence</rulesToSkip>
              <rules>
                <requireUpperBoundDeps>
                  <excludes>
                    <!-- Not bundled. -->
                    <exclude>org.jspecify:jspecify</exclude>
                  </excludes>
                </requireUpperBoundDeps>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements>
            <profiles>remove</profiles>
          </pomElements>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>${protobuf-plugin.version}</version>
        <configuration>
          <protoc>${protobuf.version}</protoc>
          <plugins>
            <plugin kind="binary-maven">
              <groupId>io.grpc</groupId>
              <artifactId>protoc-gen-grpc-java</artifactId>
              <version>${grpc.version}</version>
              <options>@generated=omit</options>
            </plugin>
          </plugins>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>kernel-is-cached</id>
            <phase>generate-sources</phase>
          </execution>
          <execution>
            <!-- Attaches nothing. IntelliJ IDEA reads it, and resolves the relocated classes of this module
                 from the jar, which each build makes. -->
            <id>tell-idea</id>
            <goals>
              <goal>attach-artifact</goal>
            </goals>
            <configuration>
              <skipAttach>true</skipAttach>
              <artifacts>
                <artifact>
                  <file>${project.build.directory}/${project.build.finalName}.jar</file>
                  <classifier>relocated</classifier>
                </artifact>
              </artifacts>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <showWarnings>false</showWarnings>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <phase>process-resources</phase>
            <configuration>
              <annotationProcessorPaths combine.self="override" />
              <compilerArgs combine.self="override" />
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>compile</phase>
            <configuration>
              <!-- Otherwise a second run without clean would shade the already shaded jar. -->
              <forceCreation>true</forceCreation>
            </configuration>
          </execution>
          <execution>
            <!-- Central requires a javadoc jar; this one states that there is no API. -->
            <id>javadoc-jar</id>
            <phase>package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classesDirectory>${project.basedir}/src/javadoc</classesDirectory>
              <classifier>javadoc</classifier>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>relocate</id>
            <phase>compile</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <skip>${kernel.isCached}</skip>
              <outputFile>${project.build.directory}/shaded.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <minimizeJar>true</minimizeJar>
              <artifactSet>
                <excludes>${bundle.excluded}</excludes>
              </artifactSet>
              <extraJars>
                <extraJar>${project.build.directory}/bundle.zip</extraJar>
              </extraJars>
              <relocations>
                <relocation>
                  <pattern>com.google.</pattern>
                  <shadedPattern>${shaded}.google.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.grpc.</pattern>
                  <shadedPattern>${shaded}.grpc.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.</pattern>
                  <shadedPattern>${shaded}.netty.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.perfmark.</pattern>
                  <shadedPattern>${shaded}.perfmark.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.jctools</pattern>
                  <shadedPattern>${shaded}.jctools</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/*.proto</exclude>
                    <exclude>LICENSE</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/services/reactor.blockhound.integration.BlockHoundIntegration</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>module-info.class</exclude>
                    <!-- Replaced by bundle.zip. -->
                    <exclude>META-INF/LICENSE*</exclude>
                    <exclude>META-INF/NOTICE*</exclude>
                    <exclude>META-INF/licenses/**</exclude>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
                <!-- An include keeps its classes under minimizeJar even if they are
                     unreferenced: gRPC's providers are loaded by name, and store-gateway uses
                     the others. -->
                <filter>
                  <artifact>io.grpc:*</artifact>
                  <includes>
                    <include>META-INF/**</include>
                    <include>io/grpc/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>com.google.protobuf:*</artifact>
                  <includes>
                    <include>META-INF/**</include>
                    <include>com/google/protobuf/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>io.netty:*</artifact>
                  <includes>
                    <include>META-INF/**</include>
                    <include>io/netty/**</include>
                  </includes>
                  <excludes>
                    <exclude>io/netty/handler/codec/compression/**</exclude>
                    <exclude>io/netty/handler/codec/rtsp/**</exclude>
                    <exclude>io/netty/handler/codec/socks*/**</exclude>
                    <exclude>io/netty/handler/codec/spdy/**</exclude>
                    <exclude>io/netty/handler/codec/http/websocketx/**</exclude>
                    <exclude>io/netty/handler/codec/http/multipart/**</exclude>
                    <exclude>io/netty/handler/pcap/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>io.replistore.gateway.kernel</Automatic-Module-Name>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Runs after the shade plugin, because it is declared after it. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>check-relocation</id>
            <phase>compile</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${kernel.isCached}</skip>
              <executable>${java.home}/bin/java</executable>
              <commandlineArgs>-XX:TieredStopAtLevel=1 ../bundling/CheckRelocation.java target/shaded.jar</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Last, so that it provides the jar after the plugins above have made and checked it. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>find-kernel</id>
            <phase>initialize</phase>
          </execution>
          <execution>
            <id>provide-kernel</id>
            <phase>compile</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Always active, and removed from the published pom. No dependency may be optional, because
         the enforcer would ignore it. -->
    <profile>
      <id>bundled-libraries</id>
      <activation>
        <file>
          <exists>${basedir}/pom.xml</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.grpc</groupId>
          <artifactId>grpc-netty</artifactId>
          <version>${grpc.version}</version>
        </dependency>
        <dependency>
          <groupId>io.grpc</groupId>
          <artifactId>grpc-protobuf</artifactId>
          <version>${grpc.version}</version>
        </dependency>
        <dependency>
          <groupId>io.grpc</groupId>
          <artifactId>grpc-stub</artifactId>
          <version>${grpc.version}</version>
        </dependency>
        <dependency>
          <groupId>com.google.protobuf</groupId>
          <artifactId>protobuf-java</artifactId>
          <version>${protobuf.version}</version>
        </dependency>
        <!-- Reads and writes messages as JSON. -->
        <dependency>
          <groupId>com.google.protobuf</groupId>
          <artifactId>protobuf-java-util</artifactId>
          <version>${protobuf.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
