<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.culver</groupId>
    <artifactId>culver</artifactId>
    <version>0.4.0</version>
  </parent>

  <artifactId>culver-perf</artifactId>
  <description>Load and benchmarks against this server and its peers.</description>

  <dependencies>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mail-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mailbox-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-standalone</artifactId>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-proto</artifactId>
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
      <artifactId>culver-frontend-imap</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-inprocess</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Copies all jars that perf/run needs into one folder. -->
          <execution>
            <id>distribution</id>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
