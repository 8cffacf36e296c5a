package io.culver.imap.extension.catenate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** RFC 5092 §11 */
class MessageUrlTest {

    @ParameterizedTest
    @CsvSource({
        "/INBOX/;UID=20, INBOX, , []",
        "/inbox;uidvalidity=7/;uid=20, INBOX, 7, []",
        "/INBOX;UID=20, INBOX, , []",
        "/a/b%2Fc/;UID=20/;SECTION=1.2.MIME, a/b/c, , [1.2.MIME]",
        "/%E6%97%A5 1+1%3B%3F/;UID=20/;SECTION=HEADER.FIELDS%20(To), 日 1+1;?, , [HEADER.FIELDS (To)]",
        "/a/;UID=20/;PARTIAL=0.1024, a, , []<0.1024>",
        "/a/;UID=20/;SECTION=1/;PARTIAL=5, a, , [1]<5.9223372036854775807>"
    })
    void namesAMessage(String url, String mailbox, Long validity, String section) {
        assertEquals(
                Optional.of(
                        new MessageUrl(
                                new MailboxName(mailbox),
                                Optional.ofNullable(validity).map(UidValidity::new),
                                new Uid(20),
                                section)),
                MessageUrl.parse(url, NameForm.STANDARD));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/",
                "/INBOX",
                "/INBOX?ALL",
                "/;UID=20",
                ";UID=20",
                "INBOX/;UID=20",
                "/INBOX/;UID=0",
                "/INBOX/;UID=4294967296",
                "/INBOX/;UID=20/;SECTION=",
                "/INBOX/;UID=20/;PARTIAL=.1",
                "/INBOX;UIDVALIDITY=0/;UID=20",
                "/%4/;UID=20",
                "/a%00b/;UID=20",
                "//host/INBOX/;UID=20",
                "imap://host/INBOX/;UID=20",
                "/INBOX/;UID=20;URLAUTH=anonymous"
            })
    void rejectsOtherUrls(String url) {
        assertEquals(Optional.empty(), MessageUrl.parse(url, NameForm.STANDARD));
    }
}
