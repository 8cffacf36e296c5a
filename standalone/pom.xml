<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.culver</groupId>
    <artifactId>culver</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>culver-standalone</artifactId>
  <description>All roles in one program, and the culver command line.</description>

  <properties>
    <!-- Javac would warn that no processor claims the annotations of JUnit and JSpecify. -->
    <!-- Classes of Micronaut have annotations of JetBrains, which it does not depend on. -->
    <culver.lint>all,-path,-processing,-classfile</culver.lint>
  </properties>

  <dependencies>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micronaut</groupId>
      <artifactId>micronaut-http-server-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micronaut</groupId>
      <artifactId>micronaut-inject</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micronaut.serde</groupId>
      <artifactId>micronaut-serde-jackson</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micronaut</groupId>
      <artifactId>micronaut-management</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micronaut</groupId>
      <artifactId>micronaut-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micronaut.micrometer</groupId>
      <artifactId>micronaut-micrometer-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micronaut.micrometer</groupId>
      <artifactId>micronaut-micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mail-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-frontend-imap</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-frontend-jmap</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-frontend-lmtp</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-accounts</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mailbox-service</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-search-service</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-sieve</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-transfer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mailbox-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-frontend-http</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-inprocess</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-util</artifactId>
    </dependency>
    <dependency>
      <groupId>me.tongfei</groupId>
      <artifactId>progressbar</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <exclusions>
        <!-- Spans are exported by the gRPC of the services. -->
        <exclusion>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-exporter-sender-okhttp</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-sender-grpc-managed-channel</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.instrumentation</groupId>
      <artifactId>opentelemetry-grpc-1.6</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>jul-to-slf4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Two processes, because tests of commands replace System.out. -->
          <forkCount>2</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>io.micronaut</groupId>
              <artifactId>micronaut-inject-java</artifactId>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <!-- The order of the libraries is fixed, as the record for fast starts needs it. -->
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
              <!-- Sieve scripts can ask for the version. -->
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- The jars that the program needs, in one folder. -->
          <execution>
            <id>distribution</id>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>info.picocli,org.bouncycastle</excludeGroupIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
          <!-- For the Angus Mail client in src/test/clients, which also runs without Maven. -->
          <execution>
            <id>angus-mail</id>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <includeGroupIds>org.eclipse.angus,jakarta.mail,jakarta.activation</includeGroupIds>
              <outputDirectory>${project.build.directory}/angus-mail</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Number and commit, for the program and the packages. Git's directory is named, as the sources may lie in another repository. -->
          <execution>
            <id>version</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>generate-resources</phase>
            <configuration>
              <target>
                <exec dir="${project.basedir}/.." errorproperty="git.error" executable="git" failifexecutionfails="false" outputproperty="git.output" resultproperty="git.result">
                  <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
                </exec>
                <condition else="unknown" property="commit" value="${git.output}">
                  <equals arg1="${git.result}" arg2="0"/>
                </condition>
                <echo file="${project.build.directory}/version.properties" message="number=${project.version}${line.separator}commit=${commit}${line.separator}"/>
                <!-- Only if it differs, or each build would make a new jar. -->
                <copy overwrite="true" todir="${project.build.outputDirectory}/io/culver">
                  <fileset dir="${project.build.directory}" includes="version.properties">
                    <different targetdir="${project.build.outputDirectory}/io/culver"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
          <!-- Jars changed for the JVM's record, which has no classes of signed jars, nor those of Java 5. Each start would
               read the checksums in the manifest of signed ones. This replaces the parent's step, as "built" must come last. -->
          <execution>
            <id>complete</id>
            <configuration>
              <target combine.self="override">
                <jar destfile="${project.build.directory}/lib/bcpkix-jdk18on-${bouncycastle.version}.jar">
                  <zipfileset excludes="META-INF/*.SF META-INF/*.DSA META-INF/*.RSA META-INF/MANIFEST.MF" src="${org.bouncycastle:bcpkix-jdk18on:jar}"/>
                  <manifest>
                    <attribute name="Multi-Release" value="true"/>
                  </manifest>
                </jar>
                <jar destfile="${project.build.directory}/lib/bcprov-jdk18on-${bouncycastle.version}.jar">
                  <zipfileset excludes="META-INF/*.SF META-INF/*.DSA META-INF/*.RSA META-INF/MANIFEST.MF" src="${org.bouncycastle:bcprov-jdk18on:jar}"/>
                  <manifest>
                    <attribute name="Multi-Release" value="true"/>
                  </manifest>
                </jar>
                <jar destfile="${project.build.directory}/lib/bcutil-jdk18on-${bouncycastle.version}.jar">
                  <zipfileset excludes="META-INF/*.SF META-INF/*.DSA META-INF/*.RSA META-INF/MANIFEST.MF" src="${org.bouncycastle:bcutil-jdk18on:jar}"/>
                  <manifest>
                    <attribute name="Multi-Release" value="true"/>
                  </manifest>
                </jar>
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg value="-cp"/>
                  <arg value="${project.build.outputDirectory}"/>
                  <arg value="io.culver.standalone.NewerClasses"/>
                  <arg value="${info.picocli:picocli:jar}"/>
                  <arg value="${project.build.directory}/lib/picocli-${picocli.version}.jar"/>
                </exec>

                <!-- For ./culver, which would unpack them at each start. Other platforms use those in the jars. -->
                <unzip dest="${project.build.directory}/native">
                  <fileset file="${org.rocksdb:rocksdbjni:jar}"/>
                  <fileset file="${com.github.luben:zstd-jni:jar}"/>
                  <fileset file="${io.netty:netty-tcnative-boringssl-static:jar:linux-x86_64}"/>
                  <patternset includes="librocksdbjni-linux64.so linux/amd64/*.so META-INF/native/*.so"/>
                  <mapper type="flatten"/>
                </unzip>
                <touch file="${project.build.directory}/built" verbose="false"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.culver</groupId>
          <artifactId>culver-house</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.culver</groupId>
          <artifactId>culver-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- The schema of the Kubernetes API, for deploy/k8s. -->
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>certmanager-model</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-apps</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-autoscaling</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-networking</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-policy</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-batch</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-rbac</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.deque.html.axe-core</groupId>
          <artifactId>playwright</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.opentelemetry.proto</groupId>
          <artifactId>opentelemetry-proto</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>rs.ltt.jmap</groupId>
          <artifactId>jmap-mua</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>no.nav.security</groupId>
          <artifactId>mock-oauth2-server</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.testcontainers</groupId>
          <artifactId>testcontainers</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.standardwebhooks</groupId>
          <artifactId>standardwebhooks</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <!-- The upgrade journeys of the module "faults" use the fixtures of these tests. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>test-jar</goal>
                </goals>
                <configuration>
                  <excludes>
                    <exclude>junit-platform.properties</exclude>
                  </excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
