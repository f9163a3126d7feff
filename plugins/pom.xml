<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>ordeal-plugins</artifactId>
  <name>Ordeal: plugins</name>
  <description>What comes with the command line, which does not know it: the commands bisect and export, and the connection to Apache Spark.</description>

  <properties>
    <ordeal.module>dev.ordeal.plugins</ordeal.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-checker</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-nemesis</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-systems</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-results</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-workloads</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordeal</groupId>
      <artifactId>ordeal-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- SparkDriver compiles it where Spark is. -->
        <directory>../spark/src/main/java/dev/ordeal/spark</directory>
        <includes>
          <include>SparkCampaign.java</include>
        </includes>
        <targetPath>dev/ordeal/workloads/spark</targetPath>
      </resource>
    </resources>
  </build>

  <profiles>
    <profile>
      <!-- A build without tests has no jar of the tests of others, and asks for none. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.ordeal</groupId>
          <artifactId>ordeal-results</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
