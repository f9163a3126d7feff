<?xml version="1.0" encoding="UTF-8"?>
<!-- Installs a module under each version in the property ordeal.formerVersions of the root pom.xml. Maven has no loop, so
     "mvn install" calls this file with the properties of the module. -->
<project>
  <!-- The list is read from the file, because the bill of materials has no parent from which it could inherit it. -->
  <loadfile property="former.versions" srcfile="${root.directory}/pom.xml" encoding="UTF-8">
    <filterchain>
      <containsregex pattern=".*&lt;ordeal.formerVersions>(.*)&lt;/.*" replace="\1"/>
      <striplinebreaks/>
    </filterchain>
  </loadfile>
  <property name="templates" location="${root.directory}/.mvn/former-versions"/>
  <property name="group.directory" location="${settings.localRepository}/dev/ordeal"/>

  <!-- Runs a target of this file once for each former version, with that version's directory in the local repository as basedir. -->
  <macrodef name="for-each-version">
    <attribute name="target"/>
    <sequential>
      <filelist id="version.directories" dir="${group.directory}/${project.artifactId}" files="${former.versions}"/>
      <!-- This creates the directories. -->
      <touch mkdirs="true" verbose="false">
        <filelist refid="version.directories"/>
        <regexpmapper from="(.*)" to="${group.directory}/${project.artifactId}/\1/${project.artifactId}-\1.pom" handledirsep="true"/>
      </touch>
      <subant genericantfile="${templates}/build.xml" target="@{target}" inheritall="true">
        <filelist refid="version.directories"/>
      </subant>
    </sequential>
  </macrodef>

  <target name="install-library">
    <for-each-version target="copy-library"/>
  </target>

  <target name="install-bom">
    <for-each-version target="write-bom"/>
    <copy file="${templates}/plugins-0.1.0.pom" tofile="${group.directory}/ordeal-plugins/0.1.0/ordeal-plugins-0.1.0.pom" overwrite="true">
      <filterchain>
        <expandproperties/>
      </filterchain>
    </copy>
  </target>

  <!-- Installs a copy of the jar under one former version, because Gradle does not follow a relocation that changes only the version. -->
  <target name="copy-library">
    <basename property="former.version" file="${basedir}"/>
    <copy file="${module.jar}" tofile="${project.artifactId}-${former.version}.jar" overwrite="true"/>
    <copy file="${module.pom}" tofile="${project.artifactId}-${former.version}.pom" encoding="UTF-8" overwrite="true">
      <filterchain>
        <replacestring from="&lt;/parent>" to="&lt;/parent>&lt;version>${former.version}&lt;/version>"/>
      </filterchain>
    </copy>
  </target>

  <target name="write-bom">
    <basename property="former.version" file="${basedir}"/>
    <copy file="${templates}/bom.pom" tofile="${project.artifactId}-${former.version}.pom" overwrite="true">
      <filterchain>
        <expandproperties/>
      </filterchain>
    </copy>
  </target>
</project>
