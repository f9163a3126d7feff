<!-- Integration tests see the service's logback.xml twice: through Maven, and through the manifest of ordeal.jar.
     Logback warns about that unless it finds this file first. -->
<configuration>
  <include resource="logback.xml"/>
</configuration>
