<?xml version="1.0" encoding="UTF-8"?>
<!--
  One jar with sofa-jraft and all it needs, relocated below io.replistore.raft.shaded. Compile, jar and shade
  all run before the compile phase ends, so that the modules after this one see the relocated classes at
  compile, test and verify alike, and see nothing else. See README.md.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.replistore</groupId>
    <artifactId>replistore</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>store-raft-kernel</artifactId>
  <name>Replistore :: store-raft-kernel</name>
  <description>sofa-jraft and its dependencies, relocated: an internal part of Replistore, without an API of its own.</description>

  <properties>
    <!-- Part of user-visible property names; see README.md. It must never change. -->
    <shaded>io.replistore.raft.shaded</shaded>

    <jraft.version>1.4.1</jraft.version>
    <jsr305.version>3.0.2</jsr305.version>
    <disruptor.version>4.0.0</disruptor.version>
    <commons-io.version>2.22.0</commons-io.version>
    <metrics-core.version>4.2.40</metrics-core.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <jctools-core.version>4.0.7</jctools-core.version>

    <bundle.phase>generate-resources</bundle.phase>
    <bundle.excluded>org.rocksdb,org.slf4j</bundle.excluded>

    <!-- Third-party and generated code is exempt from our formatter and checks. -->
    <spotless.check.skip>true</spotless.check.skip>
    <spotless.apply.skip>true</spotless.apply.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Not bundled. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- Annotations in the jraft classes that are compiled again with src/patches. -->
    <dependency>
      <groupId>com.google.code.findbugs</groupId>
      <artifactId>jsr305</artifactId>
      <version>${jsr305.version}</version>
      <scope>provided</scope>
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
                <requireUpperBoundDeps />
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
        <executions>
          <execution>
            <id>unpack-jraft</id>
            <phase>initialize</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifact>com.alipay.sofa:jraft-core:${jraft.version}:jar:sources</artifact>
              <outputDirectory>${project.build.directory}/jraft-${jraft.version}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>${protobuf-plugin.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <protoc>${protobuf.version}</protoc>
              <ignoreProjectDependencies>true</ignoreProjectDependencies>
              <sourceDirectories>
                <sourceDirectory>${project.build.directory}/jraft-${jraft.version}</sourceDirectory>
              </sourceDirectories>
              <excludes>
                <exclude>cli.proto</exclude>
              </excludes>
            </configuration>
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
            <id>patched-sources</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.build.directory}/generated-sources/patched</source>
              </sources>
            </configuration>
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
              <compilerArgs combine.self="override">
                <arg>-XDstringConcat=inline</arg>
              </compilerArgs>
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
                  <pattern>com.alipay.</pattern>
                  <shadedPattern>${shaded}.alipay.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.caucho.</pattern>
                  <shadedPattern>${shaded}.caucho.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.codahale.metrics</pattern>
                  <shadedPattern>${shaded}.metrics</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.protobuf</pattern>
                  <shadedPattern>${shaded}.protobuf</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.lmax.disruptor</pattern>
                  <shadedPattern>${shaded}.disruptor</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.</pattern>
                  <shadedPattern>${shaded}.netty.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.</pattern>
                  <shadedPattern>${shaded}.commons.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.jctools</pattern>
                  <shadedPattern>${shaded}.jctools</shadedPattern>
                </relocation>
                <!-- Relocates one class, not a package: the libraries use our logger, which
                     lowers all their output to debug. -->
                <relocation>
                  <pattern>org.slf4j.LoggerFactory</pattern>
                  <shadedPattern>${shaded}.log.LoggerFactory</shadedPattern>
                </relocation>
                <!-- Relocates one class, not a package: ours leaves no state on the
                     application's threads. -->
                <relocation>
                  <pattern>java.lang.ThreadLocal</pattern>
                  <shadedPattern>${shaded}.lang.ThreadLocal</shadedPattern>
                </relocation>
                <!-- Relocates system properties, not a package: the host may run another jraft. -->
                <relocation>
                  <pattern>jraft.</pattern>
                  <shadedPattern>${shaded}.jraft.</shadedPattern>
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
                     unreferenced. -->
                <filter>
                  <artifact>com.alipay.sofa:jraft-core</artifact>
                  <includes>
                    <include>**</include>
                  </includes>
                  <excludes>
                    <exclude>META-INF/services/com.alipay.sofa.jraft.util.JRaftSignalHandler</exclude>
                    <exclude>com/alipay/sofa/jraft/*SignalHandler.class</exclude>
                    <exclude>com/alipay/sofa/jraft/util/FileOutputSignalHandler.class</exclude>
                    <exclude>gen.sh</exclude>
                    <exclude>raft.desc</exclude>
                    <!-- Replaced by src/main/java. -->
                    <exclude>com/alipay/sofa/jraft/NodeManager*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/ProtobufMsgFactory*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/RpcUtils*</exclude>
                    <exclude>com/alipay/sofa/jraft/storage/io/LocalDirReader*</exclude>
                    <exclude>com/alipay/sofa/jraft/util/CRC64*</exclude>
                    <exclude>com/alipay/sofa/jraft/util/CrcUtil*</exclude>
                    <exclude>com/alipay/sofa/jraft/util/Recyclers*</exclude>
                    <exclude>com/alipay/sofa/jraft/util/RpcFactoryHelper*</exclude>
                    <exclude>com/alipay/sofa/jraft/util/SignalHelper*</exclude>
                    <!-- Compiled again with src/patches. -->
                    <exclude>com/alipay/sofa/jraft/core/BallotBox*</exclude>
                    <exclude>com/alipay/sofa/jraft/core/FSMCallerImpl*</exclude>
                    <exclude>com/alipay/sofa/jraft/core/NodeImpl*</exclude>
                    <exclude>com/alipay/sofa/jraft/core/Replicator.class</exclude>
                    <exclude>com/alipay/sofa/jraft/core/Replicator$*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/impl/AbstractClientService*</exclude>
                    <exclude>com/alipay/sofa/jraft/storage/impl/LogManagerImpl*</exclude>
                    <exclude>com/alipay/sofa/jraft/storage/impl/RocksDBLogStorage*</exclude>
                    <exclude>com/alipay/sofa/jraft/storage/snapshot/local/LocalSnapshotStorage*</exclude>
                    <exclude>com/alipay/sofa/jraft/util/ThreadId*</exclude>
                    <!-- The bolt transport, which is not bundled, and its support classes. -->
                    <exclude>META-INF/services/com.alipay.sofa.jraft.rpc.RaftRpcFactory</exclude>
                    <exclude>com/alipay/sofa/jraft/RaftGroupService*</exclude>
                    <exclude>com/alipay/sofa/jraft/RaftServiceFactory*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/ProtobufSerializer*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/RaftRpcServerFactory*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/RpcRequestProcessor*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/impl/Bolt*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/impl/PingRequestProcessor*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/impl/core/*Processor*</exclude>
                    <!-- The CLI service: only a member may change its cluster's membership. -->
                    <exclude>com/alipay/sofa/jraft/CliService*</exclude>
                    <exclude>com/alipay/sofa/jraft/RouteTable*</exclude>
                    <exclude>com/alipay/sofa/jraft/core/CliServiceImpl*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/CliClientService*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/impl/cli/**</exclude>
                    <!-- Generated again, for our protobuf. -->
                    <exclude>com/alipay/sofa/jraft/entity/*Outter*</exclude>
                    <exclude>com/alipay/sofa/jraft/entity/codec/v2/LogOutter*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/CliRequests*</exclude>
                    <exclude>com/alipay/sofa/jraft/rpc/RpcRequests*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Writes scalars only, and reads nothing. The SerializerFactory is replaced by src/main/java.
                       To be kept, a class is named without the end of its file; to be copied, with it. -->
                  <artifact>com.alipay.sofa:hessian</artifact>
                  <includes>
                    <include>com/caucho/hessian/io/AbstractHessianOutput</include>
                    <include>com/caucho/hessian/io/AbstractHessianOutput.class</include>
                    <include>com/caucho/hessian/io/Hessian2Constants</include>
                    <include>com/caucho/hessian/io/Hessian2Constants.class</include>
                    <include>com/caucho/hessian/io/Hessian2Output*</include>
                    <include>com/caucho/hessian/io/HessianProtocolException</include>
                    <include>com/caucho/hessian/io/HessianProtocolException.class</include>
                    <include>com/caucho/hessian/io/Serializer</include>
                    <include>com/caucho/hessian/io/Serializer.class</include>
                    <include>com/caucho/hessian/util/IdentityIntMap</include>
                    <include>com/caucho/hessian/util/IdentityIntMap.class</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>org.apache.commons:commons-lang3</artifact>
                  <excludes>
                    <!-- Replaced by src/main/java. -->
                    <exclude>org/apache/commons/lang3/StringUtils*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>io.netty:*</artifact>
                  <includes>
                    <include>io/netty/**</include>
                  </includes>
                  <excludes>
                    <!-- Replaced by src/main/java. -->
                    <exclude>io/netty/util/concurrent/GlobalEventExecutor*</exclude>
                    <!-- Unused codecs; one deserializes objects. -->
                    <exclude>io/netty/handler/codec/json/**</exclude>
                    <exclude>io/netty/handler/codec/serialization/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>io.replistore.raft.kernel</Automatic-Module-Name>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>patch-jraft</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${kernel.isCached}</skip>
              <executable>${java.home}/bin/java</executable>
              <!-- Not arguments: -Dexec.args, which the examples take, would replace those. -->
              <commandlineArgs>-XX:TieredStopAtLevel=1 src/build/ApplyPatches.java src/patches target/jraft-${jraft.version} target/generated-sources/patched</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <!-- Runs after the shade plugin, because it is declared after it. -->
            <id>uncompress</id>
            <phase>compile</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${kernel.isCached}</skip>
              <executable>${java.home}/bin/java</executable>
              <commandlineArgs>-XX:TieredStopAtLevel=1 src/build/Uncompress.java target/shaded.jar</commandlineArgs>
            </configuration>
          </execution>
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
          <groupId>com.alipay.sofa</groupId>
          <artifactId>jraft-core</artifactId>
          <version>${jraft.version}</version>
          <!-- Each dependency of jraft is excluded or declared in this pom, so that jraft's parent pom
               has no effect on the jar. -->
          <exclusions>
            <exclusion>
              <groupId>com.alipay.sofa</groupId>
              <artifactId>bolt</artifactId>
            </exclusion>
            <exclusion>
              <groupId>net.java.dev.jna</groupId>
              <artifactId>jna</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.ow2.asm</groupId>
              <artifactId>asm</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.lmax</groupId>
          <artifactId>disruptor</artifactId>
          <version>${disruptor.version}</version>
        </dependency>
        <dependency>
          <groupId>commons-io</groupId>
          <artifactId>commons-io</artifactId>
          <version>${commons-io.version}</version>
        </dependency>
        <dependency>
          <groupId>io.dropwizard.metrics</groupId>
          <artifactId>metrics-core</artifactId>
          <version>${metrics-core.version}</version>
        </dependency>
        <dependency>
          <groupId>org.apache.commons</groupId>
          <artifactId>commons-lang3</artifactId>
          <version>${commons-lang3.version}</version>
        </dependency>
        <dependency>
          <groupId>org.jctools</groupId>
          <artifactId>jctools-core</artifactId>
          <version>${jctools-core.version}</version>
        </dependency>
        <dependency>
          <groupId>com.alipay.sofa</groupId>
          <artifactId>hessian</artifactId>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.netty</groupId>
          <artifactId>netty-handler</artifactId>
        </dependency>
        <dependency>
          <groupId>io.netty</groupId>
          <artifactId>netty-codec-base</artifactId>
        </dependency>
        <dependency>
          <groupId>com.google.protobuf</groupId>
          <artifactId>protobuf-java</artifactId>
          <version>${protobuf.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
