package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The preview of a message. RFC 8970 §3; rule H18 */
class PreviewTest {

    @Test
    void collapsesWhiteSpace() {
        assertEquals("Hello there", preview("\n\n  Hello\n\t there \n"));
        assertEquals("", preview("\n"));
        assertEquals("", preview(""));
    }

    @Test
    void prefersTheAlternativeThatProgramsShow() {
        String html = "--b\nContent-Type: text/html\n\n<b>rich</b>\n";
        String plain = "--b\n\nplain\n";
        String type = "Content-Type: multipart/alternative; boundary=b\n\n";
        assertEquals("rich", Mail.of(type + plain + html + "--b--").read().preview());
        assertEquals(
                "plain",
                Mail.of(type.replace("alternative", "mixed") + plain + html + "--b--")
                        .read()
                        .preview());
        assertEquals("rich", Mail.of(type + "--b\n\n \n" + html + "--b--").read().preview());
    }

    @Test
    void ignoresAttachmentsAndEmbeddedMessages() {
        assertEquals(
                "text",
                Mail.of(
                                """
                                Content-Type: multipart/mixed; boundary=b

                                --b
                                Content-Disposition: attachment

                                attached
                                --b
                                Content-Type: message/rfc822

                                Subject: x

                                inner
                                --b

                                text
                                --b--\
                                """)
                        .read()
                        .preview());
    }

    @Test
    void decodesTransferEncodingAndCharset() {
        String text = Base64.getEncoder().encodeToString("grüße".getBytes(StandardCharsets.UTF_8));
        String header = "Content-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: ";
        assertEquals("grüße", Mail.of(header + "base64\n\n" + text).read().preview());
        assertEquals(
                "f\u00FCr", Mail.of(header + "quoted-printable\n\nf=C3=BC=\nr").read().preview());
        assertEquals("", Mail.of(header + "x-unknown\n\nabc").read().preview());
    }

    @Test
    void endsAt256CodePoints() {
        String face = "=F0=9F=98=80";
        String header =
                """
                Content-Type: text/plain; charset=utf-8
                Content-Transfer-Encoding: quoted-printable

                """;
        String preview = Mail.of(header + (face + "=\n").repeat(300)).read().preview();
        assertEquals("\uD83D\uDE00".repeat(256), preview);
        assertEquals("x".repeat(256), preview("x".repeat(300)));
    }

    @Test
    void removesTheInvisiblePaddingOfNewsletters() {
        String html = "Content-Type: text/html\n\nNews" + "&nbsp;&zwnj;&shy;".repeat(100) + "!";
        assertEquals("News !", Mail.of(html).read().preview());
        html = "Content-Type: text/html\n\nNews&shy;letter" + " &#x3164;".repeat(200) + " !";
        assertEquals("Newsletter !", Mail.of(html).read().preview());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    plain | Shop ( https://example.com/c?u=1 )~------~Your parcel | Shop Your parcel
                    plain | On 3 May, Ada wrote:~> Friday?~~Yes. | Yes.
                    plain | https://example.com/only | https://example.com/only
                    plain | > only a quotation | > only a quotation
                    html | <p>Am 3. Mai schrieb Ada:<blockquote>a<blockquote>b</blockquote>c</blockquote>Ja | Ja
                    html | <img alt=Logo>Boots | Boots
                    html | <img alt=Boots> | Boots
                    calendar | BEGIN:VCALENDAR~UID:1~LOCATION:Leeds~SUMMARY:Bud~ get | Budget Leeds
                    """)
    void showsWhatTheAuthorSays(String type, String body, String shown) {
        assertEquals(
                shown,
                Mail.of("Content-Type: text/" + type + "\n\n" + body.replace('~', '\n'))
                        .read()
                        .preview());
    }

    @ParameterizedTest
    @CsvSource({"300000, Boots", "900000, Boots", "9000000, ''"})
    void skipsAnImageBeforeTheFirstWords(int size, String shown) {
        String html = "<img src=\"data:image/png;base64," + "A".repeat(size) + "\">Boots";
        String encoded =
                Base64.getMimeEncoder().encodeToString(html.getBytes(StandardCharsets.US_ASCII));
        for (String rest :
                List.of("\r\n" + html, "Content-Transfer-Encoding: base64\r\n\r\n" + encoded)) {
            assertEquals(
                    shown,
                    new Mail("Content-Type: text/html\r\n" + rest)
                            .read(new Random(1), 70_000)
                            .preview());
        }
    }

    private static String preview(String body) {
        return Mail.of("Subject: x\n\n" + body).read().preview();
    }
}
