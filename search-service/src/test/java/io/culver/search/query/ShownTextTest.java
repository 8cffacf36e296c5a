package io.culver.search.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.mime.TextUse;
import io.culver.mime.text.FoldedMail;
import io.culver.mime.text.MailText;
import io.culver.mime.text.TextExtractor;
import io.culver.mime.text.TextSpans;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.SearchCriteria;
import io.culver.model.Span;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The index, a scan and the search of a legal hold, on mail with markup. */
class ShownTextTest {
    private static final String TOKEN = "q7Zk2-tax9XwB4_h8LmN3pQr5Vc1Yd6Gj0FsK2bW";

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    true | true | html | <img alt="Winter boots"> | winter boots
                    true | true | html | <td title='a &amp; b < c'> | a & b < c
                    true | true | html | <a href="/invoice-TOKEN"> | invoice
                    true | true | html | <!-- a --!>Boots | boots
                    false | true | html | <!--[if mso]><p>Boots<![endif]--> | boots
                    true | true | html | <title/>Boots | boots
                    false | true | html | <a href="https://a.example/c?u=TOKEN"> | tax
                    true | true | html | <a href="https://a.example/c?u=TOKEN&amp;v=1"> | https://a.example/c?u=TOKEN&v=1
                    false | false | html | <a href="https://a.example/c?u=TOKEN"> | https://a.example/c?u=TOKENx
                    true | true | html | <a href="https://a.example/TOKEN/x"> | TOKEN
                    true | true | html | <a href="https://a.example/TOKEN/x"> | a.example
                    true | true | html | <a href="/7Zk2-tax9XwB4_h8LmN3pQr5Vc1Yd6Gj0FsK2bW"> | tax
                    false | true | html | <a href="?u=q7Zk2/tax9XwB4+h8LmN3%2FpQr5Vc1/Yd6Gj0FsK2bW"> | tax
                    true | true | html | <a href="/how-to-file-your-tax-return-in-2025-a-guide"> | tax-return
                    true | true | html | <a href="?to=https%3A%2F%2Fshop.example%2Fboots%3Fu%3DTOKEN"> | boots
                    true | true | html | <p>https://a.example/TOKEN | tax
                    true | true | plain | https://a.example/TOKEN | tax
                    true | true | plain | INV\u20112041 | INV-2041
                    true | true | calendar | BEGIN:VCALENDAR~LOCATION:ware~ house\\, Leeds | warehouse, Leeds
                    true | true | calendar | BEGIN:VCALENDAR~ATTENDEE;CN="King: Ada":mailto:a@b | King: Ada
                    false | true | calendar | BEGIN:VCALENDAR~TZID:Europe/Berlin | berlin
                    true | true | x-vcard | BEGIN:VCARD~FN;ENCODING=QUOTED-PRINTABLE:M=C3=~=BCller | Müller
                    false | true | x-amp-html | <p class=button>Boots | button
                    true | true | enriched | <bold>Win</bold>ter | winter
                    false | true | xml | <invoice number="77">a</invoice> | invoice
                    true | true | xml | <invoice number="77"><![CDATA[a]]></invoice> | 77 a
                    false | true | rtf | {\\rtf1\\fonttbl} | fonttbl
                    """)
    void allSearchesAgree(
            boolean isFound, boolean isEvidence, String type, String body, String text) {
        byte[] mail = mail(type, body.replace("TOKEN", TOKEN).replace("~", "\r\n"));
        var wanted = new SearchCriteria.Body(text.replace("TOKEN", TOKEN.toUpperCase(Locale.ROOT)));
        MailText searched = searched(mail);
        assertEquals(isFound, FoldedMail.of(searched).contains(wanted));
        assertEquals(
                isEvidence,
                FoldedMail.of(
                                TextExtractor.extract(
                                        new EmailId(1),
                                        meta(mail),
                                        new ByteArrayInputStream(mail),
                                        TextUse.EVIDENCE))
                        .contains(wanted));
        try (var account = new OneAccount(directory)) {
            account.add(searched);
            assertEquals(isFound ? List.of(1L) : List.of(), account.find(wanted));
        }
    }

    @Test
    void aMultipartWithoutItsBoundariesIsText() {
        byte[] mail =
                "Content-Type: multipart/report; boundary=a\r\n\r\n--b\r\n\r\nUnknown user\r\n"
                        .getBytes(StandardCharsets.UTF_8);
        assertTrue(FoldedMail.of(searched(mail)).contains(new SearchCriteria.Body("unknown user")));
        assertEquals(List.of(new Span(0, mail.length)), TextSpans.of(meta(mail).structure()));
    }

    @Test
    void tokensTakeLittleRoom() {
        String links =
                IntStream.range(0, 40)
                        .mapToObj(it -> "<a href=https://a.example/" + TOKEN.repeat(12) + it + ">")
                        .collect(Collectors.joining());
        assertTrue(searched(mail("html", links)).chars() < 1_100);
    }

    @ParameterizedTest
    @CsvSource({
        "html, <a b=",
        "html, <b>",
        "html, <!--",
        "xml, <a",
        "enriched, <param>",
        "calendar, \";CN="
    })
    @Timeout(60)
    void markupThatNeverClosesEnds(String type, String open) {
        assertTrue(
                searched(mail(type, "BEGIN:VCARD\r\nFN:Ada\r\n" + open.repeat(500_000)))
                        .body()
                        .getFirst()
                        .contains("Ada"));
    }

    private static byte[] mail(String type, String body) {
        return ("Content-Type: text/" + type + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8);
    }

    private static MailText searched(byte[] mail) {
        return TextExtractor.extract(
                new EmailId(1), meta(mail), new ByteArrayInputStream(mail), TextUse.SEARCH);
    }

    private static MessageMeta meta(byte[] mail) {
        var reader = new MessageReader();
        reader.accept(mail, 0, mail.length);
        ParsedMessage it = reader.finish();
        return new MessageMeta(
                new BlobId(new UUID(0, 1)),
                it.size(),
                "0".repeat(64),
                it.envelope(),
                it.structure(),
                it.header(),
                it.sentDate(),
                it.preview());
    }
}
