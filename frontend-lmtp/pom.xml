<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.culver</groupId>
    <artifactId>culver</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>culver-frontend-lmtp</artifactId>
  <description>Takes mail from MTAs by LMTP.</description>

  <dependencies>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mail-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-sieve</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-accounts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.culver</groupId>
      <artifactId>culver-mailbox-service</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-inprocess</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

</project>
