package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** What finished programs need, on a server without a relay, such as the demo. */
class JmapProgramsTest extends JmapFixture {
    @Override
    Map<String, Object> settings(Path data) {
        return Map.of("culver.lmtp.relay", "");
    }

    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/jmap-programs"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void answers(Path transcript) throws IOException {
        String mail =
                "From: eve@example.com\r\nSubject: Two invoices\r\nList-Unsubscribe: <mailto:leave@example.com>\r\n\r\nPlease pay.\r\n";
        var program =
                new JmapTranscript(ada, Map.of("user", ada.name(), "upload", ada.upload(mail)));
        program.play(Path.of("src/test/jmap/beginning.jmap"));
        program.play(transcript);
    }

    @Test
    void theSessionHasWhatMujmapNeeds() {
        JsonNode session = ada.session();
        for (String it : List.of("urn:ietf:params:jmap:core", "urn:ietf:params:jmap:submission")) {
            assertEquals(ada.account(), session.path("primaryAccounts").path(it).asString());
            assertTrue(session.findValue("accountCapabilities").has(it));
        }
    }
}
