<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordeal</groupId>
    <artifactId>ordeal</artifactId>
    <version>0.4.0</version>
  </parent>

  <artifactId>ordeal-node</artifactId>
  <name>Ordeal: Raft service</name>
  <description>A replicated service on Raft, which is what Ordeal tests first.</description>

  <properties>
    <ordeal.module>dev.ordeal.node</ordeal.module>
    <ordeal.jlink>${java.home}/bin/jlink</ordeal.jlink>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/main/image</directory>
        <targetPath>${project.build.directory}/image</targetPath>
      </resource>
      <resource>
        <!-- For whoever has only the jars. -->
        <directory>src/main/image</directory>
        <targetPath>dev/ordeal/node/image</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- target/image is what the container image is built from: src/main/image, the node, what it needs, nothing else. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/image/lib</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <!-- What its tests are written with: for those of the planted bugs. -->
            <id>tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>image</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <silent>true</silent>
              <outputDirectory>${project.build.directory}/image/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Maven's own JDK is too old. A name without a directory is looked up in the toolchain. -->
      <id>jlink-of-toolchain</id>
      <activation>
        <jdk>(,21)</jdk>
      </activation>
      <properties>
        <ordeal.jlink>jlink</ordeal.jlink>
      </properties>
    </profile>
    <profile>
      <!-- The runtime of the image: once, and again after a clean. It is for the system that builds it, which must be Linux
           for a container to run it. -->
      <id>runtime</id>
      <activation>
        <file>
          <missing>${basedir}/target/image/runtime/release</missing>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>runtime</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${ordeal.jlink}</executable>
                  <arguments>
                    <argument>--add-modules</argument>
                    <argument>java.base,java.logging,java.management,java.naming,jdk.httpserver,jdk.unsupported</argument>
                    <argument>--strip-java-debug-attributes</argument>
                    <argument>--no-header-files</argument>
                    <argument>--no-man-pages</argument>
                    <argument>--generate-cds-archive</argument>
                    <argument>--output</argument>
                    <argument>${project.build.directory}/image/runtime</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
