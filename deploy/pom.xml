<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.culver</groupId>
    <artifactId>culver</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>culver-deploy</artifactId>
  <description>The packages for Linux on x86-64 or arm64, which need no Java.</description>

  <properties>
    <!-- What jdeps lists, and what is only found at run time: charsets of mail, DNS, diagnostic commands, agents. -->
    <culver.modules>java.base,java.desktop,java.instrument,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml.crypto,jdk.charsets,jdk.jcmd,jdk.jfr,jdk.management,jdk.management.agent,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs</culver.modules>
    <culver.jlink>${java.home}/bin/jlink</culver.jlink>
    <!-- Each maker has its own name for a processor. -->
    <culver.arch>x64</culver.arch>
    <culver.arch.debian>amd64</culver.arch.debian>
    <culver.arch.netty>x86_64</culver.arch.netty>
    <culver.natives>librocksdbjni-linux64.so linux64/libsodium.so linux/amd64/*.so</culver.natives>
    <culver.tcnative>${project.basedir}/../standalone/target/lib/netty-tcnative-boringssl-static-${netty-tcnative.version}-linux-${culver.arch.netty}.jar</culver.tcnative>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-standalone</artifactId>
    </dependency>
    <!-- Only for its build of libsodium, which is used where the system has none. -->
    <dependency>
      <groupId>com.goterl</groupId>
      <artifactId>lazysodium-java</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <!-- The steps run in this order, and only if a profile of the parent sets their phase. -->
  <build>
    <plugins>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbom</id>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <phase>${culver.packages.phase}</phase>
            <configuration>
              <outputFormat>json</outputFormat>
              <projectType>application</projectType>
              <skipNotDeployed>false</skipNotDeployed>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>${culver.packages.phase}</phase>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/runtime"/>
                <delete dir="${project.build.directory}/app"/>
                <delete>
                  <fileset dir="${project.build.directory}" includes="culver-*.tar.gz culver_*.deb"/>
                </delete>
                <property file="${project.basedir}/../standalone/target/version.properties"/>
                <echo file="${project.build.directory}/VERSION" message="${number} (commit ${commit})${line.separator}"/>
                <copy overwrite="true" todir="${project.build.directory}/control">
                  <fileset dir="${project.basedir}/debian/control"/>
                </copy>
                <replace file="${project.build.directory}/control/control" token="[[commit]]" value="${commit}"/>
                <exec executable="${culver.jlink}" failonerror="true">
                  <arg value="--output=${project.build.directory}/runtime"/>
                  <arg value="--add-modules=${culver.modules}"/>
                  <arg value="--no-header-files"/>
                  <arg value="--no-man-pages"/>
                  <arg value="--compress=zip-6"/>
                </exec>

                <!-- Native libraries for one platform only, beside the jars: nothing is unpacked at a start. -->
                <zip destfile="${project.build.directory}/app/lib/rocksdbjni-${rocksdb.version}.jar">
                  <zipfileset excludes="librocksdbjni-*" src="${org.rocksdb:rocksdbjni:jar}"/>
                </zip>
                <zip destfile="${project.build.directory}/app/lib/zstd-jni-${zstd.version}.jar">
                  <zipfileset includes="com/** META-INF/**" src="${com.github.luben:zstd-jni:jar}"/>
                </zip>
                <zip destfile="${project.build.directory}/app/lib/netty-tcnative-boringssl-static-${netty-tcnative.version}-linux-${culver.arch.netty}.jar">
                  <zipfileset excludes="META-INF/native/**" src="${culver.tcnative}"/>
                </zip>
                <unzip dest="${project.build.directory}/app/native">
                  <fileset file="${org.rocksdb:rocksdbjni:jar}"/>
                  <fileset file="${com.github.luben:zstd-jni:jar}"/>
                  <fileset file="${culver.tcnative}"/>
                  <fileset file="${com.goterl:lazysodium-java:jar}"/>
                  <patternset includes="${culver.natives} META-INF/native/*.so"/>
                  <mapper type="flatten"/>
                </unzip>

                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="--class-path"/>
                  <arg path="${tools.jackson.core:jackson-databind:jar}:${tools.jackson.core:jackson-core:jar}:${com.fasterxml.jackson.core:jackson-annotations:jar}"/>
                  <arg value="${project.basedir}/notices/Notices.java"/>
                  <arg value="${project.basedir}/notices"/>
                  <arg value="${project.build.directory}/bom.json"/>
                  <arg value="${project.basedir}/../standalone/target/lib"/>
                  <arg value="${project.build.directory}/runtime/legal"/>
                  <arg value="${project.build.directory}/THIRD-PARTY-NOTICES.txt"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <goals>
              <goal>single</goal>
            </goals>
            <phase>${culver.packages.phase}</phase>
            <configuration>
              <finalName>culver-${project.version}</finalName>
              <descriptors>
                <descriptor>archive/archive.xml</descriptor>
              </descriptors>
              <tarLongFileMode>posix</tarLongFileMode>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <id>debian</id>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <phase>${culver.packages.phase}</phase>
            <configuration>
              <deb>${project.build.directory}/culver_${project.version}_${culver.arch.debian}.deb</deb>
              <controlDir>${project.build.directory}/control</controlDir>
              <attach>false</attach>
              <verbose>false</verbose>
              <dataSet>
                <data>
                  <type>archive</type>
                  <src>${project.build.directory}/culver-${project.version}-linux-${culver.arch}.tar.gz</src>
                  <mapper>
                    <type>perm</type>
                    <strip>1</strip>
                    <prefix>/usr/lib/culver</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/culver</src>
                  <dst>culver</dst>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/bin</prefix>
                    <filemode>755</filemode>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/culver.service</src>
                  <dst>culver.service</dst>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/lib/systemd/system</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/culver-prepare.service</src>
                  <dst>culver-prepare.service</dst>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/lib/systemd/system</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/sysusers.conf</src>
                  <dst>culver.conf</dst>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/lib/sysusers.d</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/culver.yml</src>
                  <dst>culver.yml</dst>
                  <conffile>true</conffile>
                  <mapper>
                    <type>perm</type>
                    <prefix>/etc/culver</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/../standalone/src/main/resources/culver.yml</src>
                  <dst>culver.yml</dst>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/culver</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/../LICENSE</src>
                  <dst>copyright</dst>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/culver</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/THIRD-PARTY-NOTICES.txt</src>
                  <dst>THIRD-PARTY-NOTICES.txt</dst>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/culver</prefix>
                  </mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>arm64</id>
      <activation>
        <os>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <culver.arch>arm64</culver.arch>
        <culver.arch.debian>arm64</culver.arch.debian>
        <culver.arch.netty>aarch_64</culver.arch.netty>
        <culver.natives>librocksdbjni-linux-aarch64.so arm64/libsodium.so linux/aarch64/*.so</culver.natives>
      </properties>
    </profile>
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
          <artifactId>culver-testkit</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
