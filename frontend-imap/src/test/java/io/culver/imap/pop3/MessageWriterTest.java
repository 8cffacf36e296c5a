package io.culver.imap.pop3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.imap.wire.ResponseWriter;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages as lines of a response, in whatever pieces they are read. RFC 1939 §3 */
class MessageWriterTest {
    private static String written(String message, long lines, int piece) {
        var all = new ByteArrayOutputStream();
        var out = new ResponseWriter(all::writeBytes, false);
        var writer = new MessageWriter(out, lines);
        for (int at = 0; at < message.length(); at += piece) {
            writer.write(
                    message.substring(at, Math.min(at + piece, message.length()))
                            .getBytes(ISO_8859_1));
        }
        writer.end();
        out.flush();
        return all.toString(ISO_8859_1);
    }

    /** {@code <} is CR, {@code >} is LF; -1 lines are all. */
    @ParameterizedTest
    @CsvSource({
        "'', -1, ''",
        "a<><>.<>..<>b.<>, -1, a<><>..<>...<>b.<>",
        ".a<>, -1, ..a<>",
        "a<><>b, -1, a<><>b<>",
        "a<><>., -1, a<><>..<>",
        "a<><>b<, -1, a<><>b<>",
        "a>>.>b>, -1, a>>..>b<>",
        "a<.<>, -1, a<.<>",
        "a<>b<>, 0, a<>b<>",
        "a<> <><>b<>, 0, a<> <><>",
        "<>b<>c<>, 1, <>b<>",
        "a<><><>.<>c<>, 2, a<><><>..<>",
        "a>>b>c>, 1, a>>b<>"
    })
    void writes(String message, long lines, String expected) {
        for (int piece = 1; piece <= message.length() + 1; piece++) {
            String octets =
                    written(
                            message.replace('<', '\r').replace('>', '\n'),
                            lines < 0 ? MessageWriter.ALL : lines,
                            piece);
            assertEquals(
                    expected,
                    octets.replace('\r', '<').replace('\n', '>'),
                    "in pieces of " + piece);
        }
    }
}
