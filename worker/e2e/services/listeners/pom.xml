<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <!-- The oldest supported release. -->
    <version>3.5.16</version>
    <relativePath/>
  </parent>
  <!-- Only tests use this module. Spring Boot manages its library versions, as in a user's service. -->
  <groupId>com.example</groupId>
  <artifactId>spring-test-service-listeners</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <name>Test service: existing listeners, before and after the switch</name>
  <properties>
    <java.version>25</java.version>
    <!-- The Jackson 2 of Spring Boot 3.5.5. The starter must work although its annotations are too old for Jackson 3. -->
    <jackson-bom.version>2.19.2</jackson-bom.version>
    <project.build.outputTimestamp>2026-11-30T00:00:00Z</project.build.outputTimestamp>
  </properties>
  <!-- The version that the classic client gets anyway. For its range, Maven would query a repository of snapshots. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>1.53.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>dev.lanekeeper</groupId>
      <artifactId>lanekeeper-pull-spring-boot-starter</artifactId>
      <version>2.0.0</version>
    </dependency>
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-spring-boot-starter</artifactId>
      <version>2.3.6</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-aop</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
  <build>
    <finalName>service</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
