<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent: its versions of other libraries would override those of an application. -->
  <groupId>dev.lanekeeper</groupId>
  <artifactId>lanekeeper-bom</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>Lanekeeper bill of materials</name>
  <description>The versions of Lanekeeper's libraries, for import into dependencyManagement.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-common</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-outbox</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-pull</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-test-kit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.lanekeeper</groupId>
        <artifactId>lanekeeper-pull-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
