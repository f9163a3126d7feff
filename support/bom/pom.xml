<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Without a parent: whoever imports this gets these versions and no others. -->
  <groupId>dev.ordeal</groupId>
  <artifactId>ordeal-bom</artifactId>
  <version>0.6.0</version>
  <packaging>pom</packaging>
  <name>Ordeal: bill of materials</name>
  <description>The versions of Ordeal's libraries that belong together.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Ordeal authors</name>
    </developer>
  </developers>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-checker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-application-checks</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-virtual</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-nemesis</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-descriptions</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-systems</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-results</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-workloads</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-search</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordeal</groupId>
        <artifactId>ordeal-lab</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- Nothing to format here, but "mvn spotless:apply" looks for the plugin in every module. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.1.4</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- As in the parent that it does not have. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.7</version>
            <executions>
              <execution>
                <id>sign</id>
                <phase>verify</phase>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.sonatype.central</groupId>
            <artifactId>central-publishing-maven-plugin</artifactId>
            <version>0.12.0</version>
            <extensions>true</extensions>
            <configuration>
              <publishingServerId>central</publishingServerId>
              <autoPublish>false</autoPublish>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
