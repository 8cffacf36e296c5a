package io.culver.imap.base.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Reply;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.FrameOctets;
import io.culver.model.SearchCriteria;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid searches that are refused with NO, not BAD. RFC 9051 §6.4.4, §7.1 */
class SearchRefusalTest {

    private static final int DEPTH = FrontendLimits.SEARCH_DEPTH;
    private static final int KEYS = FrontendLimits.SEARCH_KEYS;

    static Stream<String> largest() {
        return Stream.of(
                "NOT ".repeat(DEPTH - 1) + "ALL",
                "OR ALL ".repeat(KEYS - 1) + "ALL",
                "OR ".repeat(KEYS - 1) + "ALL" + " ALL".repeat(KEYS - 1),
                "(OR (ALL) ".repeat(KEYS - 1) + "ALL" + ")".repeat(KEYS - 1),
                "(ALL ".repeat(DEPTH - 1) + "ALL" + ")".repeat(DEPTH - 1),
                "ALL" + " ALL".repeat(FrontendLimits.SEARCH_KEYS - 1));
    }

    static Stream<String> tooLarge() {
        return Stream.of(
                "NOT ".repeat(DEPTH) + "ALL",
                "OR ALL ".repeat(KEYS) + "ALL",
                "OR 1 ".repeat(5_000) + "1",
                "(ALL ".repeat(DEPTH) + "ALL" + ")".repeat(DEPTH),
                "(".repeat(60_000),
                "NOT ".repeat(15_000) + "nonsense",
                "ALL" + " ALL".repeat(FrontendLimits.SEARCH_KEYS));
    }

    @ParameterizedTest
    @MethodSource("largest")
    void acceptsKeysUpToTheLimits(String keys) {
        assertInstanceOf(
                SearchProgram.Keys.class, FiveMessages.parse("a SEARCH " + keys).program());
    }

    /** Rules B14, J22. */
    @ParameterizedTest
    @MethodSource("tooLarge")
    void refusesKeysBeyondTheLimits(String keys) {
        assertEquals("NO [LIMIT] Too many or too deeply nested search keys", refusal(keys));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHARSET UTF-8 ALL", "CHARSET utf-8 ALL", "CHARSET \"US-ASCII\" ALL"})
    void acceptsTwoCharsets(String program) {
        assertInstanceOf(
                SearchProgram.Keys.class, FiveMessages.parse("a SEARCH " + program).program());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CHARSET KOI8-X ALL", "CHARSET x-unknown \"\""})
    void refusesUnknownCharsets(String program) {
        assertEquals("NO [BADCHARSET (UTF-8 US-ASCII)] Unsupported charset", refusal(program));
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-15, Größe €",
        "windows-1251, заказ",
        "KOI8-R, заказ",
        "ISO-2022-JP, 会議",
        "Shift_JIS, 表示",
        "GB2312, 会议"
    })
    void decodesTextInTheNamedCharset(String charset, String text) {
        var octets =
                new String(text.getBytes(Charset.forName(charset)), StandardCharsets.ISO_8859_1);
        var frame =
                new Frame(
                        List.of(
                                FrameOctets.of("a SEARCH CHARSET " + charset + " NOT BODY "),
                                FrameOctets.of("")),
                        List.of(new Frame.Literal(FrameOctets.of(octets), false)),
                        Optional.empty());

        var keys = assertInstanceOf(SearchProgram.Keys.class, FiveMessages.parse(frame).program());

        assertEquals(
                new SearchCriteria.Not(new SearchCriteria.Body(text)),
                keys.resolve(FiveMessages.view()));
    }

    @Test
    void ignoresTextInARefusedCharset() {
        var frame =
                new Frame(
                        List.of(
                                FrameOctets.of("a SEARCH CHARSET KOI8-X TEXT "),
                                FrameOctets.of(" SEEN")),
                        List.of(new Frame.Literal(FrameOctets.of("\u00CD\u00C1"), false)),
                        Optional.empty());
        assertInstanceOf(SearchProgram.Refused.class, FiveMessages.parse(frame).program());
    }

    private static String refusal(String program) {
        var refused =
                assertInstanceOf(
                        SearchProgram.Refused.class,
                        FiveMessages.parse("a SEARCH " + program).program());
        var reply = assertInstanceOf(Reply.Finished.class, refused.reply());
        return FiveMessages.written(reply.status());
    }
}
