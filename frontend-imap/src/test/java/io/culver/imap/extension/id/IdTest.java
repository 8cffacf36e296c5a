package io.culver.imap.extension.id;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.imap.host.LocalPeer;
import io.culver.imap.protocol.Dialect;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.ResponseWriter;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** The parts of ID that are logged. Rule A15. */
@Isolated("reads what is logged")
class IdTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(Id.class);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final Session session =
            new Session(Grammar.of(List.of()), new LocalPeer(), true, false, false);

    @BeforeEach
    void listen() {
        logged.start();
        logger.addAppender(logged);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(logged);
    }

    private void sendId(String arguments) {
        var id = new Id();
        var client = id.parse(new ArgumentReader(Frame.of(" " + arguments), false));
        id.run(
                client,
                session,
                new Responder(new ResponseWriter(octets -> {}, false), Dialect.IMAP));
    }

    private List<Object> clients() {
        return logged.list.stream()
                .map(event -> Objects.requireNonNull(event.getKeyValuePairs()).getFirst().value)
                .toList();
    }

    @Test
    void logsTheClientOncePerSession() {
        sendId("NIL");
        sendId("(\"name\" NIL)");
        sendId("(\"Version\" \"1.5\" \"NAME\" \"Mail\")");
        sendId("(\"name\" \"Other\")");
        assertEquals(List.of("name=Mail, version=1.5"), clients());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "(\"name\" \"a\tb\u007f\")|name=a?b?",
                "(\"name\" \"a\\\" account=\\\"b\\\\\")|name=a? account=?b?",
                "(\"name\" \"\u00e2\u0080\u00ae\u00c3\u00bc\")|name=?ü",
                "(\"name\" \"x\" \"arguments\" \"--password=y\" \"environment\" \"z\")|name=x"
            })
    void logsOnlyNameAndVersion(String arguments, String client) {
        sendId(arguments);
        assertEquals(List.of(client), clients());
    }

    @Test
    void truncatesLongValues() {
        sendId("(\"name\" \"" + "n".repeat(1_024) + "\")");
        assertEquals(List.of("name=" + "n".repeat(60)), clients());
    }
}
