<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.replistore</groupId>
  <artifactId>replistore</artifactId>
  <version>0.9.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Replistore</name>
  <description>etcd's data model inside your JVM: an embeddable, replicated, multi-version key-value store.</description>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <!-- Required by Maven Central. The publisher sets the project's URL at release time; see
       CONTRIBUTING.md. -->
  <url>${release.url}</url>
  <developers>
    <developer>
      <name>The maintainers of Replistore</name>
      <url>${release.url}</url>
    </developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${release.url}</connection>
    <url>${release.url}</url>
  </scm>

  <modules>
    <module>store-api</module>
    <module>store-core</module>
    <module>build/shaded-raft</module>
    <module>store-raft</module>
    <module>build/shaded-grpc</module>
    <module>build/bom</module>
    <module>store-integrations</module>
    <module>store-tools/cli</module>
    <module>store-tools/server</module>
    <module>store-tools/bench</module>
    <module>store-examples/basic</module>
    <module>store-examples/advanced</module>
    <module>store-examples/spring</module>
    <module>store-examples/orders</module>
    <module>store-examples/kubernetes</module>
    <module>build/it</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- A fixed timestamp in all archives, for reproducible builds. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Runtime dependencies of consumers. -->
    <slf4j.version>2.0.20</slf4j.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <caffeine.version>3.3.1</caffeine.version>
    <!-- Inside both kernels, relocated. protoc has the version of its library. -->
    <netty.version>4.2.22.Final</netty.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Inside store-raft-kernel only, relocated. -->
    <hessian.version>3.5.6</hessian.version>
    <!-- Jackson 2 and 3, for store-jackson and its users. -->
    <jackson.version>2.23.1</jackson.version>
    <jackson3.version>3.3.1</jackson3.version>
    <!-- For store-simulator. -->
    <asm.version>9.11.1</asm.version>
    <!-- For store-server, and the tests of the Kubernetes example. -->
    <picocli.version>4.7.7</picocli.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <!-- Compile time only. -->
    <jspecify.version>1.0.1</jspecify.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <!-- Every build fails on compiler warnings and broken comments. The profile `outside` adds the
         format check, Error Prone with NullAway, and the Javadoc. -->
    <format.phase>none</format.phase>
    <errorprone.main></errorprone.main>
    <!-- A module's own options for Error Prone. -->
    <errorprone.options></errorprone.options>
    <errorprone.tests></errorprone.tests>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- Tests only. -->
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <guava-testlib.version>33.8.0-jre</guava-testlib.version>
    <jetcd.version>0.8.7</jetcd.version>
    <lincheck.version>3.7</lincheck.version>
    <!-- Pins Lincheck's transitive dependencies; AssertJ needs this Byte Buddy. -->
    <bytebuddy.version>1.18.18</bytebuddy.version>
    <kotlin.version>2.5.0</kotlin.version>
    <kotlin-annotations.version>26.1.0</kotlin-annotations.version>
    <!-- Benchmarks only. -->
    <jmh.version>1.37</jmh.version>

    <!-- Plugins. -->
    <antrun-plugin.version>3.2.0</antrun-plugin.version>
    <build-helper-plugin.version>3.9.1</build-helper-plugin.version>
    <clean-plugin.version>3.5.0</clean-plugin.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
    <dependency-plugin.version>3.11.0</dependency-plugin.version>
    <deploy-plugin.version>3.2.0</deploy-plugin.version>
    <enforcer-plugin.version>3.8.0</enforcer-plugin.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <flatten-plugin.version>1.10.2</flatten-plugin.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <gpg-plugin.version>3.2.8</gpg-plugin.version>
    <install-plugin.version>3.2.0</install-plugin.version>
    <jar-plugin.version>3.5.1</jar-plugin.version>
    <javadoc-plugin.version>3.12.0</javadoc-plugin.version>
    <pitest-plugin.version>1.30.2</pitest-plugin.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>
    <protobuf-plugin.version>5.1.14</protobuf-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <shade-plugin.version>3.6.2</shade-plugin.version>
    <site-plugin.version>3.22.0</site-plugin.version>
    <source-plugin.version>3.5.0</source-plugin.version>
    <spotless-plugin.version>3.12.0</spotless-plugin.version>
    <surefire-plugin.version>3.7.0</surefire-plugin.version>

    <release.url>https://example.org/replistore</release.url>

    <!-- JVM options of store-server, standalone and in benchmarks. The optimizing JIT inlines
         only small methods, at most eight levels deep. Otherwise it recompiles the long call
         chains of Netty and gRPC for each link, and takes more than twice as long. -->
    <server.jvm.args>-XX:FreqInlineSize=70 -XX:InlineSmallCode=800 -XX:MaxInlineLevel=8</server.jvm.args>

    <!-- `exec:java` on the command line runs on every module of the reactor and requires a main
         class in each; only the modules that have one set skip to false. -->
    <exec.skip>true</exec.skip>
    <!-- `exec:exec`, for store-bench, has the same requirement. -->
    <exec.executable>java</exec.executable>
    <exec.mainClass>io.replistore.examples.Demo</exec.mainClass>
    <!-- A module that bundles libraries sets a phase before its shading, and the group IDs that it
         leaves out; see build/bundling/README.md. -->
    <bundle.phase>none</bundle.phase>
    <bundle.excluded></bundle.excluded>
    <!-- Failsafe does not read skipTests. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- The tags of tests that the default build leaves out; see CONTRIBUTING.md. -->
    <test.excluded>sockets,processes,seeds,lincheck,programs,stress</test.excluded>
    <!-- Many tests provoke errors on purpose, so their output goes to target/*-reports/*-output.txt. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- The log level of tests; -Dtest.log.level=debug shows more. -->
    <test.log.level>error</test.log.level>
    <!-- The transport logs an error for each connection that a stopped member refuses. -->
    <test.transport.log.level>off</test.transport.log.level>
    <!-- RocksDB is native code, and Lincheck loads an agent; the JVM warns about both without
         these flags. Reading a PEM key encrypts it in memory, which is slow without the optimizing JIT. -->
    <test.jvm.args>--enable-native-access=ALL-UNNAMED -XX:+EnableDynamicAgentLoading -Xshare:off -Dkeystore.pkcs12.keyPbeIterationCount=1 ${test.jvm.quick} ${test.jvm.pages}</test.jvm.args>
    <!-- Most tests finish before the optimizing JIT pays off. -Dtest.jvm.quick= runs them with
         the default JIT. -->
    <test.jvm.quick>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.jvm.quick>
    <!-- .ci/run requests huge pages with this, where Linux offers them. -->
    <test.jvm.pages></test.jvm.pages>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.replistore</groupId>
        <artifactId>store-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.replistore</groupId>
        <artifactId>store-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <!-- store-core's tests, for store-raft's. See store-core/pom.xml on the classifier. -->
      <dependency>
        <groupId>io.replistore</groupId>
        <artifactId>store-core</artifactId>
        <version>${project.version}</version>
        <classifier>testkit</classifier>
      </dependency>
      <!-- Within one build, Maven passes a kernel's pom to other modules, not the published one. They
           must not see the original libraries beside the relocated classes. -->
      <dependency>
        <groupId>io.replistore</groupId>
        <artifactId>store-raft-kernel</artifactId>
        <version>${project.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.replistore</groupId>
        <artifactId>store-gateway-kernel</artifactId>
        <version>${project.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.replistore</groupId>
        <artifactId>store-raft</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>${caffeine.version}</version>
        <!-- Annotations only; nothing of them is needed at run time. -->
        <exclusions>
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.alipay.sofa</groupId>
        <artifactId>hessian</artifactId>
        <version>${hessian.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>

      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.lincheck</groupId>
        <artifactId>lincheck</artifactId>
        <version>${lincheck.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy</artifactId>
        <version>${bytebuddy.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy-agent</artifactId>
        <version>${bytebuddy.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-stdlib</artifactId>
        <version>${kotlin.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jetbrains</groupId>
        <artifactId>annotations</artifactId>
        <version>${kotlin-annotations.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- Every jar carries its licence. -->
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>

    <pluginManagement>
      <plugins>
        <!-- The kernels bind these executions to phases; see build/bundling/README.md. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>${antrun-plugin.version}</version>
          <executions>
            <execution>
              <id>find-kernel</id>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target name="find" xmlns:unless="ant:unless">
                  <echo file="target/settings.txt" message="${java.runtime.version} ${project.build.outputTimestamp} ${toString:maven.compile.classpath}" />
                  <checksum algorithm="SHA-256" totalproperty="hash" todir="target/checksums" forceoverwrite="true">
                    <fileset dir="." includes="pom.xml src/** target/settings.txt" />
                    <fileset dir="../bundling" excludes="README.md" />
                    <fileset dir="../.." includes="LICENSE NOTICE pom.xml" />
                  </checksum>
                  <available property="isSame" file="target/cache/${hash}.inputs" />
                  <!-- Also the classes: the compiler plugin would not notice other options or another JDK. -->
                  <delete unless:set="isSame" dir="target" includes="cache/** classes/**" />
                  <touch unless:set="isSame" file="target/cache/${hash}.inputs" mkdirs="true" verbose="false" />
                  <delete file="target/shaded.jar" />
                </target>
              </configuration>
            </execution>
            <execution>
              <id>provide-kernel</id>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target name="provide">
                  <move file="target/shaded.jar" tofile="target/cache/kernel.jar" failonerror="false" quiet="true" />
                  <!-- A new file time would recompile the modules that depend on the kernel. -->
                  <copy file="target/cache/kernel.jar" tofile="target/${project.build.finalName}.jar" overwrite="true" preservelastmodified="true" />
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>${build-helper-plugin.version}</version>
          <executions>
            <execution>
              <id>kernel-is-cached</id>
              <phase>none</phase>
              <goals>
                <goal>uptodate-property</goal>
              </goals>
              <configuration>
                <name>kernel.isCached</name>
                <else>false</else>
                <fileSet>
                  <directory>${project.build.directory}/cache</directory>
                  <outputDirectory>${project.build.directory}/cache</outputDirectory>
                  <includes>
                    <include>*.inputs</include>
                  </includes>
                  <mapper>
                    <type>merge</type>
                    <to>kernel.jar</to>
                  </mapper>
                </fileSet>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${clean-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${dependency-plugin.version}</version>
          <executions>
            <execution>
              <id>list-bundle</id>
              <phase>${bundle.phase}</phase>
              <goals>
                <goal>list</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <excludeGroupIds>${bundle.excluded}</excludeGroupIds>
                <outputAbsoluteArtifactFilename>true</outputAbsoluteArtifactFilename>
                <outputFile>${project.build.directory}/bundle.txt</outputFile>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${deploy-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>${install-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${shade-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>${site-plugin.version}</version>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler-plugin.version}</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <!-- No annotation processor is used, and naming none found on the class path keeps the
                 build deterministic. Error Prone is a compiler plugin and runs all the same. -->
            <proc>none</proc>
            <compilerArgs combine.children="append">
              <!-- classfile: dependencies carry annotations whose classes we leave out on purpose.
                   exports: store-api shows JSpecify's annotations and requires their module static;
                   the lint asks for static transitive, which fails every modular consumer that has
                   no JSpecify.
                   options: javac's remarks on its own command line, which differ with the JDK.
                   try: stores and watchers are closed by hand where closing is the subject. -->
              <arg>-Xlint:all,-classfile,-exports,-options,-try</arg>
              <arg>-Werror</arg>
              <!-- Otherwise each string concatenation generates classes on its first use. -->
              <arg>-XDstringConcat=inline</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <!-- Broken comments fail the build. "missing" would also want a @param and a
                       @return that repeat the sentence before them; that every public type and
                       method has a comment is checked by a test of store-api instead. -->
                  <arg>-Xdoclint:all/protected,-missing</arg>
                  <arg>${errorprone.main}</arg>
                </compilerArgs>
              </configuration>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>${errorprone.tests}</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire-plugin.version}</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <excludedGroups>${test.excluded}</excludedGroups>
            <!-- Only for a JVM that does not exit; StuckTestGuard aborts stuck tests. -->
            <forkedProcessTimeoutInSeconds>2400</forkedProcessTimeoutInSeconds>
            <!-- Tests see packages that store-api's module does not export. -->
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <java.awt.headless>true</java.awt.headless>
              <org.slf4j.simpleLogger.defaultLogLevel>${test.log.level}</org.slf4j.simpleLogger.defaultLogLevel>
              <org.slf4j.simpleLogger.log.io.replistore.raft.shaded>${test.transport.log.level}</org.slf4j.simpleLogger.log.io.replistore.raft.shaded>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire-plugin.version}</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <excludedGroups>${test.excluded}</excludedGroups>
            <!-- Only for a JVM that does not exit; StuckTestGuard aborts stuck tests. -->
            <forkedProcessTimeoutInSeconds>2400</forkedProcessTimeoutInSeconds>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <java.awt.headless>true</java.awt.headless>
              <org.slf4j.simpleLogger.defaultLogLevel>${test.log.level}</org.slf4j.simpleLogger.defaultLogLevel>
              <org.slf4j.simpleLogger.log.io.replistore.raft.shaded>${test.transport.log.level}</org.slf4j.simpleLogger.log.io.replistore.raft.shaded>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>${source-plugin.version}</version>
          <configuration>
            <!-- The check for an up-to-date jar walks the whole checkout, which holds the licence,
                 and fails if another module deletes a directory meanwhile. -->
            <forceCreation>true</forceCreation>
          </configuration>
          <executions>
            <execution>
              <id>attach-sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>${javadoc-plugin.version}</version>
          <configuration>
            <!-- The compiler has already checked the comments. Only links from public to
                 internal packages remain. -->
            <doclint>none</doclint>
            <show>protected</show>
            <failOnError>true</failOnError>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <!-- No external links: the build neither needs a network nor depends on remote
                 content. -->
            <detectJavaApiLink>false</detectJavaApiLink>
            <detectLinks>false</detectLinks>
            <notimestamp>true</notimestamp>
            <!-- Javadoc finishes before the optimizing JIT pays off. -->
            <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
          </configuration>
          <executions>
            <execution>
              <id>attach-javadocs</id>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>${enforcer-plugin.version}</version>
          <executions>
            <execution>
              <id>enforce</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireMavenVersion>
                    <version>[3.10.0,4)</version>
                    <message>Build with ./mvnw.</message>
                  </requireMavenVersion>
                  <requireJavaVersion>
                    <version>[25,)</version>
                  </requireJavaVersion>
                  <dependencyConvergence/>
                  <bannedDependencies>
                    <excludes>
                      <!-- Not what jraft uses: com.alipay.sofa:hessian is. -->
                      <exclude>com.caucho:hessian</exclude>
                      <!-- The library logs through slf4j and includes no logging backend. -->
                      <exclude>commons-logging</exclude>
                      <exclude>log4j</exclude>
                      <exclude>org.apache.logging.log4j</exclude>
                      <exclude>ch.qos.logback</exclude>
                      <!-- Tests use JUnit Jupiter. -->
                      <exclude>junit:junit</exclude>
                    </excludes>
                    <!-- Spring logs through it. Neither scope reaches an application. -->
                    <includes>
                      <include>commons-logging:commons-logging:*:jar:provided</include>
                      <include>commons-logging:commons-logging:*:jar:test</include>
                    </includes>
                  </bannedDependencies>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless-plugin.version}</version>
          <configuration>
            <lineEndings>UNIX</lineEndings>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <!-- Google style: two spaces, 100 columns. -->
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>check-format</id>
              <phase>${format.phase}</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>${flatten-plugin.version}</version>
          <configuration>
            <!-- A module's published pom has no parent and only what consumers need: resolved
                 versions, no test dependencies, no build section. -->
            <flattenMode>ossrh</flattenMode>
            <updatePomFile>true</updatePomFile>
            <outputDirectory>${project.build.directory}</outputDirectory>
            <flattenedPomFilename>flattened-pom.xml</flattenedPomFilename>
          </configuration>
          <executions>
            <execution>
              <id>flatten</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-plugin.version}</version>
          <executions>
            <execution>
              <id>describe-bundle</id>
              <phase>${bundle.phase}</phase>
              <goals>
                <goal>exec</goal>
              </goals>
              <configuration>
                <skip>${kernel.isCached}</skip>
                <executable>${java.home}/bin/java</executable>
                <commandlineArgs>-XX:TieredStopAtLevel=1 ../../build/bundling/DescribeBundle.java ../.. ${project.groupId}:${project.artifactId}:${project.version} target/bundle.txt target/bundle.zip</commandlineArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <!-- The published poms have no parent, so this one is not published. -->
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

  <profiles>
    <!-- @GuardedBy, for the compiler only: the published poms omit the dependencies of a profile.
         Error Prone recognizes it by its full name, so an annotation of our own would be ignored. -->
    <profile>
      <id>lock-annotations</id>
      <activation>
        <file>
          <exists>${basedir}/src/main/java/io/replistore</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_annotations</artifactId>
          <version>${errorprone.version}</version>
          <scope>provided</scope>
        </dependency>
      </dependencies>
    </profile>

    <!-- A test that is named with -Dtest runs whatever its tags, and prints its output. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.excluded>none</test.excluded>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
    </profile>

    <!-- A seed is repeated for its output. -->
    <profile>
      <id>named-seed</id>
      <activation>
        <property>
          <name>replistore.seed</name>
        </property>
      </activation>
      <properties>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
    </profile>

    <!-- What .ci/run builds by default: ./mvnw -B verify -Poutside. Some modules extend this profile. -->
    <profile>
      <id>outside</id>
      <properties>
        <test.excluded>stress</test.excluded>
        <!-- After the compiler, whose errors are clearer, and before the tests. -->
        <format.phase>process-classes</format.phase>
        <!-- One line, as it is a single argument of javac. @InlineMe would add a dependency to the API. -->
        <errorprone.main>-Xplugin:ErrorProne -Xep:InlineMeSuggester:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.replistore -XepOpt:NullAway:UnannotatedSubPackages=io.replistore.raft.shaded,io.replistore.gateway.shaded ${errorprone.options}</errorprone.main>
        <!-- Tests pass null and discard results on purpose, so only Error Prone's errors apply,
             not its warnings. -->
        <errorprone.tests>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:OFF</errorprone.tests>
        <maven.javadoc.skip>false</maven.javadoc.skip>
      </properties>
    </profile>

    <!-- For .ci/release: builds and signs all artifacts into target/release; uploads nothing. -->
    <profile>
      <id>release</id>
      <properties>
        <altDeploymentRepository>release::file://${maven.multiModuleProjectDirectory}/target/release</altDeploymentRepository>
        <maven.javadoc.skip>false</maven.javadoc.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>release</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireReleaseVersion/>
                    <requireReleaseDeps/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- An SBOM beside each jar: its contents and dependencies. -->
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>${cyclonedx-plugin.version}</version>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>${gpg-plugin.version}</version>
            <executions>
              <execution>
                <id>sign</id>
                <phase>verify</phase>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
