<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="com.tngtech.archunit" level="WARN"/>
  <!-- It warns of accessors in generated code, which ArchitectureTest doesn't read. -->
  <logger name="com.tngtech.archunit.core.importer.ClassFileImportRecord" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>
  <logger name="io.grpc" level="WARN"/>
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="org.flywaydb" level="OFF"/>
  <root level="${dlsms.test.log:-WARN}">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
