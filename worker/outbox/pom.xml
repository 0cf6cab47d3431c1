<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.lanekeeper</groupId>
    <artifactId>lanekeeper-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>lanekeeper-outbox</artifactId>
  <name>Lanekeeper outbox</name>
  <description>Internal code of the engine and the producer tool: the outbox and its relay.</description>

  <properties>
    <module.name>dev.lanekeeper.outbox</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <jackson.version>${jackson.libraries.version}</jackson.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.lanekeeper</groupId>
      <artifactId>lanekeeper-common</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.lanekeeper</groupId>
          <artifactId>lanekeeper-testing</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>ch.qos.logback</groupId>
          <artifactId>logback-classic</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
