package io.culver.mime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which messages get a paper clip. */
class AttachmentsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    true | mixed | plain | application/pdf~Content-Disposition: inline
                    true | mixed | plain | image/jpeg~Content-Disposition: inline~Content-ID: <a>
                    true | mixed | html | image/jpeg~Content-Disposition: attachment~Content-ID: <a>
                    true | related | html | application/pdf~Content-ID: <a>
                    true | mixed | plain | text/plain; name=notes.txt
                    true | mixed | plain | message/rfc822~Content-Disposition: inline~~Content-Type: application/pdf
                    false | mixed | plain | message/rfc822~Content-Disposition: inline~~Subject: text
                    false | related | html | image/png~Content-Disposition: attachment~Content-ID: <a>
                    false | signed | plain | application/pkcs7-signature~Content-Disposition: attachment
                    false | encrypted | plain | application/octet-stream
                    true | mixed | plain | application/pkcs7-mime; name=contract.pdf.p7m
                    false | report | plain | message/delivery-status
                    false | alternative | html | text/x-amp-html
                    false | mixed | html | text/plain
                    """)
    void aPartCountsByItsRole(boolean hasClip, String around, String text, String second) {
        String mail =
                "Content-Type: multipart/%s; boundary=b~~--b~Content-Type: text/%s~~a~--b~Content-Type: %s~~b~--b--"
                        .formatted(around, text, second);
        assertEquals(
                hasClip, Attachments.areIn(Mail.of(mail.replace('~', '\n')).read().structure()));
    }
}
