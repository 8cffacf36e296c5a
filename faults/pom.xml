<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.culver</groupId>
    <artifactId>culver</artifactId>
    <version>0.6.0</version>
  </parent>

  <artifactId>culver-faults</artifactId>
  <description>Storms: load on a cluster while its processes, network, disks and clocks fail, and a checker of all responses.</description>

  <dependencies>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mail-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-perf</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-testkit</artifactId>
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
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-accounts</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mailbox-service</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-search-service</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-frontend-imap</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- Tests need it, and so do the processes of a storm: it must not have the scope test. -->
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-inprocess</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Copies all jars that faults/storm needs into one folder. -->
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
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

</project>
