<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.usher</groupId>
  <artifactId>usher</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Usher</name>
  <description>Gateway and load balancer for telemetry collectors.</description>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>membership</module>
    <module>gateway</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>

    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <netty.version>4.2.22.Final</netty.version>
    <vertx.version>5.2.3</vertx.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <micrometer.version>1.18.1</micrometer.version>
    <opentelemetry.version>1.68.0</opentelemetry.version>
    <aircompressor.version>2.0.3</aircompressor.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <sqlite.version>3.54.1.0</sqlite.version>
    <checker-qual.version>3.55.1</checker-qual.version>
    <postgresql.version>42.7.15</postgresql.version>
    <flyway.version>13.13.0</flyway.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commonmark.version>0.29.0</commonmark.version>
    <ipaddress.version>5.6.2</ipaddress.version>
    <!-- Also in ConsoleFileLoader. -->
    <lit-html.version>3.3.2</lit-html.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.36.2</protobuf.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <guava.version>33.7.2-jre</guava.version>
    <nimbus-jose.version>10.11.1</nimbus-jose.version>
    <nimbus-oidc.version>11.39</nimbus-oidc.version>
    <slf4j.version>2.0.20</slf4j.version>
    <jspecify.version>1.0.1</jspecify.version>

    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <jazzer.version>0.30.0</jazzer.version>
    <junit.version>5.14.5</junit.version>
    <kubernetes-model.version>6.13.5</kubernetes-model.version>
    <!-- Newer ones need a newer protobuf-java than the gateway has. -->
    <opentelemetry-proto.version>1.7.0-alpha</opentelemetry-proto.version>
    <jmh.version>1.37</jmh.version>

    <errorprone.version>2.52.0</errorprone.version>
    <errorprone.excluded>.*/generated-sources/.*</errorprone.excluded>
    <nullaway.version>0.14.3</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <!-- Tests tagged "full" need root, Debian packages or much time; "soak" has the long runs, and further scenarios of each kind. -->
    <tests.excluded>full | soak</tests.excluded>
    <tests.included />
    <!-- Without a profile, only the integration tests tagged "quick" run, about one class for each protocol and subject. -->
    <tests.integration.included>quick</tests.integration.included>
    <tests.jvm />
    <!-- TestRunLog sends the tests' output to a file, and prints the progress in place of Maven's lines for each class. -->
    <tests.quiet>true</tests.quiet>
    <tests.summaries>false</tests.summaries>
    <!-- The optimising compiler (C2) would take half of the CPU time of the tests' JVMs. -->
    <tests.compiler>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</tests.compiler>
    <!-- The tests make much garbage; these flags save collections and page faults. -->
    <tests.heap>-Xmn256m -XX:+UseTransparentHugePages</tests.heap>
    <!-- Every buffer is tracked. A report says where it was made; to see its last uses too, raise targetRecords in tests.jvm. -->
    <tests.leaks>-Dio.netty.leakDetection.level=paranoid -Dio.netty.leakDetection.targetRecords=0</tests.leaks>
    <!-- Several classes run at a time. Those that load the machine, assert times or inspect the whole JVM are @Isolated.
         The longest of the others have @Order(1), so that none is left to run alone. -->
    <tests.parallel>
      junit.jupiter.extensions.autodetection.enabled = true
      junit.jupiter.execution.parallel.enabled = true
      junit.jupiter.execution.parallel.mode.default = same_thread
      junit.jupiter.execution.parallel.mode.classes.default = concurrent
      junit.jupiter.execution.parallel.config.strategy = fixed
      junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
    </tests.parallel>
    <tests.integration.parallelism>4</tests.integration.parallelism>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Netty comes first, so that its versions win over those of Vert.x. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-stack-depchain</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
        <!-- Jackson 3 is not used. Vert.x would bring it only when Maven itself runs on Java 21 or newer. -->
        <exclusions>
          <exclusion>
            <groupId>tools.jackson.core</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc-common</artifactId>
        <version>${vertx.version}</version>
        <!-- Only needed for messages as JSON, which are not used; it would bring Gson. -->
        <exclusions>
          <exclusion>
            <groupId>com.google.protobuf</groupId>
            <artifactId>protobuf-java-util</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- Vert.x's gRPC brings Guava, in an old version. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>dev.usher</groupId>
        <artifactId>usher-membership</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.usher</groupId>
        <artifactId>usher-gateway</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>com.hazelcast</groupId>
        <artifactId>hazelcast</artifactId>
        <version>${hazelcast.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.seancfoley</groupId>
        <artifactId>ipaddress</artifactId>
        <version>${ipaddress.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>${sqlite.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <!-- Annotations of the PostgreSQL driver, needed by the compiler only. -->
      <dependency>
        <groupId>org.checkerframework</groupId>
        <artifactId>checker-qual</artifactId>
        <version>${checker-qual.version}</version>
      </dependency>
      <dependency>
        <groupId>org.flywaydb</groupId>
        <artifactId>flyway-core</artifactId>
        <version>${flyway.version}</version>
      </dependency>
      <dependency>
        <groupId>org.flywaydb</groupId>
        <artifactId>flyway-database-postgresql</artifactId>
        <version>${flyway.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit-html</artifactId>
        <version>${lit-html.version}</version>
        <!-- Type declarations for TypeScript. -->
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>com.cronutils</groupId>
        <artifactId>cron-utils</artifactId>
        <version>${cron-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus-jose.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>oauth2-oidc-sdk</artifactId>
        <version>${nimbus-oidc.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-jdk14</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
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
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.4.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <!-- Run only by docker/package. -->
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.1</version>
          <configuration>
            <projectType>application</projectType>
            <includeProvidedScope>false</includeProvidedScope>
            <outputFormat>json</outputFormat>
            <skipAttach>true</skipAttach>
          </configuration>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>2.13.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <fork>true</fork>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- Without path: the manifest of cron-utils names a jar in its own directory, which a Maven repository does not have. -->
              <arg>-Xlint:all,-path,-processing,-serial,-classfile,-exports,-requires-automatic</arg>
              <arg>-Werror</arg>
              <!-- The optimising compiler (C2) doubles the CPU time of a compilation, which ends before that pays off. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:ReservedCodeCacheSize=128m</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <!-- javac sets a first heap of 8 MiB, which would shrink the young generation. -->
              <arg>-J-Xms900m</arg>
              <arg>-J-Xmn512m</arg>
              <arg>-J-XX:+UseCompactObjectHeaders</arg>
              <!-- Huge pages save page faults. Only Linux knows the flag. -->
              <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
              <arg>-J-XX:+UseTransparentHugePages</arg>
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
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <includes>
              <include>**/*Test.java</include>
              <include>**/*Sim.java</include>
            </includes>
            <groups>${tests.included}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <argLine>@${maven.multiModuleProjectDirectory}/gateway/bin/jvm.options ${tests.leaks} ${tests.compiler} ${tests.heap} ${tests.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <printSummary>${tests.summaries}</printSummary>
            <systemPropertyVariables>
              <tests.quiet>${tests.quiet}</tests.quiet>
              <tests.log>${project.build.directory}/surefire-reports/tests.log</tests.log>
            </systemPropertyVariables>
            <properties>
              <configurationParameters>
                ${tests.parallel}
                junit.jupiter.execution.parallel.config.fixed.parallelism = 2
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = 2
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <includes>
              <include>**/*IT.java</include>
            </includes>
            <groups>${tests.integration.included}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <argLine>@${maven.multiModuleProjectDirectory}/gateway/bin/jvm.options ${tests.leaks} ${tests.compiler} ${tests.heap} ${tests.jvm}</argLine>
            <environmentVariables>
              <USHER_WARM_UP>false</USHER_WARM_UP>
            </environmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <printSummary>${tests.summaries}</printSummary>
            <systemPropertyVariables>
              <tests.quiet>${tests.quiet}</tests.quiet>
              <tests.log>${project.build.directory}/failsafe-reports/tests.log</tests.log>
            </systemPropertyVariables>
            <properties>
              <configurationParameters>
                ${tests.parallel}
                junit.jupiter.execution.parallel.config.fixed.parallelism = ${tests.integration.parallelism}
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${tests.integration.parallelism}
              </configurationParameters>
            </properties>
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
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <bannedDependencies>
                  <!-- Netty before 4.2.19 lacks security fixes, among them one against request smuggling by Transfer-Encoding. -->
                  <excludes>
                    <exclude>io.netty:netty-codec-http:(,4.2.18.Final]</exclude>
                    <exclude>io.netty:netty-codec-http2:(,4.2.18.Final]</exclude>
                    <exclude>io.netty:netty-common:(,4.2.18.Final]</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Error Prone and NullAway take most of the time of a compilation. .ci/run has them run beside the tests. -->
      <id>error-prone</id>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-Xplugin:ErrorProne -XepExcludedPaths:${errorprone.excluded} -XepDisableWarningsInGeneratedCode -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -Xep:NullAway:ERROR -Xep:MissingSummary:OFF -Xep:InvalidInlineTag:OFF -Xep:EscapedEntity:OFF -Xep:UnusedVariable:ERROR -Xep:FutureReturnValueIgnored:OFF -Xep:OperatorPrecedence:OFF -Xep:StringConcatToTextBlock:OFF -Xep:NotJavadoc:OFF</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                  <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                  <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                  <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                </compilerArgs>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- The formatter uses the internals of the compiler on which Maven runs. An older JDK cannot read Java 25, and newer ones change
           those internals. Its check of all files takes minutes, so .ci/static-checks runs it, and no phase of the build does. -->
      <id>format</id>
      <activation>
        <jdk>[25,26)</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>3.11.0</version>
            <configuration>
              <java>
                <includes>
                  <include>src/*/java/**/*.java</include>
                </includes>
                <palantirJavaFormat>
                  <version>${palantir-java-format.version}</version>
                  <formatJavadoc>false</formatJavadoc>
                </palantirJavaFormat>
                <removeUnusedImports />
              </java>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For benchmarks/bin. -->
      <id>benchmarks</id>
      <modules>
        <module>benchmarks</module>
      </modules>
    </profile>
    <profile>
      <id>full</id>
      <modules>
        <module>benchmarks</module>
        <module>interop</module>
      </modules>
      <properties>
        <tests.excluded>soak</tests.excluded>
        <tests.integration.included>${tests.included}</tests.integration.included>
        <!-- Some classes take minutes, so each is named. -->
        <tests.summaries>true</tests.summaries>
      </properties>
    </profile>
    <profile>
      <id>soak</id>
      <modules>
        <module>benchmarks</module>
        <module>interop</module>
      </modules>
      <properties>
        <tests.included>soak</tests.included>
        <tests.excluded />
        <tests.integration.included>${tests.included}</tests.integration.included>
        <!-- These tests print reports. -->
        <tests.quiet>false</tests.quiet>
        <tests.summaries>true</tests.summaries>
        <tests.integration.parallelism>2</tests.integration.parallelism>
      </properties>
    </profile>
  </profiles>
</project>
