<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.lanekeeper</groupId>
    <artifactId>lanekeeper-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>lanekeeper-pull-spring-boot-starter</artifactId>
  <name>Lanekeeper Spring Boot starter with pull mode</name>
  <description>The Spring Boot starter and pull mode as one dependency. It has no code.</description>

  <properties>
    <module.name>dev.lanekeeper.pull.spring</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <jackson.version>${jackson.libraries.version}</jackson.version>
    <!-- Both dependencies are checked in their own modules, and the application manages the versions. -->
    <enforcer.skip>true</enforcer.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.lanekeeper</groupId>
      <artifactId>lanekeeper-spring-boot-starter</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.lanekeeper</groupId>
      <artifactId>lanekeeper-pull</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Maven Central requires a Javadoc jar, even for a module without code. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>empty-javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
