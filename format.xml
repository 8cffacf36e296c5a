<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.culver</groupId>
    <artifactId>culver</artifactId>
    <version>0.8.0</version>
    <relativePath>pom.xml</relativePath>
  </parent>

  <artifactId>culver-format</artifactId>
  <packaging>pom</packaging>
  <description>With -Plint, checks the format of all modules as the build begins. It is in the root because Spotless reads only below its module.</description>

  <dependencies>
    <!-- The house rules fail sooner, so they come first. -->
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-house</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>target/format</directory>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>format</id>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>${culver.format.phase}</phase>
            <configuration>
              <java>
                <includes>
                  <include>*/src/main/java/**/*.java</include>
                  <include>*/src/test/java/**/*.java</include>
                </includes>
              </java>
              <pom>
                <includes>
                  <include>pom.xml</include>
                  <include>format.xml</include>
                  <include>*/pom.xml</include>
                </includes>
              </pom>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
