<!-- Logs to standard error, one event per line: a constant message, then key-value pairs with the details, the account,
     the session and the operation. Stack traces are indented, so that no text from a client looks like an event.
     CULVER_LOG_FORMAT=JSON writes JSON, CULVER_LOG_LEVEL=DEBUG logs more. -->
<configuration>
  <!-- Silences logback's warning about the appender that is not used. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <conversionRule conversionWord="facts" class="io.culver.standalone.log.FactsConverter"/>
  <turboFilter class="io.culver.standalone.log.GrpcNoise"/>
  <appender name="TEXT" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="io.culver.standalone.log.RepeatedWarnings"/>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{0} %replace(%msg %kvp){'\R', ' '} %facts%n%replace(%ex){'(?m)^(?=.)', '    '}</pattern>
    </encoder>
  </appender>
  <appender name="JSON" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="io.culver.standalone.log.RepeatedWarnings"/>
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder"/>
  </appender>
  <!-- Dialogues of clients: the session comes first, and nothing follows what was sent. They are logged at any level. -->
  <appender name="DIALOGUE_TEXT" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{0} session="%X{session}" %msg%n</pattern>
    </encoder>
  </appender>
  <appender name="DIALOGUE_JSON" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder"/>
  </appender>
  <logger name="io.culver.dialogue" level="INFO" additivity="false">
    <appender-ref ref="DIALOGUE_${CULVER_LOG_FORMAT:-TEXT}"/>
  </logger>
  <root level="${CULVER_LOG_LEVEL:-WARN}">
    <appender-ref ref="${CULVER_LOG_FORMAT:-TEXT}"/>
  </root>
  <!-- It logs why it cannot listen, and throws that, too. -->
  <logger name="io.micronaut.http.server.netty.NettyHttpServer" level="OFF"/>
  <!-- It warns on machines that have only loopback, though random ids of connections are as good. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <!-- It logs an error if a Cassandra session has closed before the driver begins to listen for failures of the closing. -->
  <logger name="io.netty.util.concurrent.DefaultPromise.rejectedExecution" level="OFF"/>
  <!-- It warns whenever a caller cancels a stream that has unsent responses, as front ends do for slow clients. -->
  <logger name="io.grpc.netty.NettyServerHandler" level="ERROR"/>
  <logger name="io.culver" level="${CULVER_LOG_LEVEL:-INFO}"/>
</configuration>
