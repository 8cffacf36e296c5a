package io.culver.node.feature.hold.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mime.MimeLimits;
import io.culver.model.MailException;
import io.culver.node.frame.api.RecordJson;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchedPastTest extends OneCustodian {
    private static Query query(String json) {
        return RecordJson.readResult(Query.class, "{" + json.replace('\'', '"') + "}");
    }

    private Findings search(String json) {
        return evidence.collect(order(query(json), false), _ -> {});
    }

    private String found(String json) {
        return String.join(" ", open(search(json)).rows("index.csv", "subject"));
    }

    @Test
    void needsEachCriterionAndAnyOfItsValues() {
        append("From: Bob <bob@a.example>\r\nTo: eve@b.example\r\n" + mail("one"));
        empty("INBOX");
        Instant second = clock.instant();
        append("From: eve@b.example\r\nBcc: bob@a.example\r\n" + mail("two"));
        append(
                "Subject: three\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\nR3LDvG5lIFdpZXNl\r\n");

        assertEquals("one two three", found(""));
        assertEquals("one", found("'from':['BOB@']"));
        assertEquals("two", found("'to':['bob@']"));
        assertEquals("one two", found("'address':['@a.example']"));
        assertEquals("two", found("'address':['bob'],'subject':['two','three']"));
        assertEquals("three", found("'text':['GRÜNE wiese','nowhere']"));
        assertEquals("two three", found("'since':'" + second + "'"));
        assertEquals("one", found("'before':'" + second + "'"));
        assertEquals(List.of(), open(search("")).texts(".eml"));
    }

    @Test
    void namesWhatItCannotSearchOrIncludesIt() {
        append("Content-Type: application/pdf\r\n" + mail("document"));
        append("Content-Type: application/pkcs7-mime\r\n" + mail("encrypted"));
        append(
                "Content-Type: multipart/mixed; boundary=b\r\n\r\n"
                        + "--b\r\n\r\n\r\n".repeat(MimeLimits.PARTS_MAX - 2)
                        + "--b\r\n");
        append("Content-Type: application/pdf\r\n" + mail("needle"));
        append(mail("plain"));

        Findings without = search("'text':['needle']");
        assertFalse(without.complete());
        assertEquals(List.of(1L, 3L), List.of(without.found(), without.unsearched()));
        assertEquals(
                List.of("documents", "documents", "too_long"),
                open(without).rows("gaps.csv", "reason"));

        Findings with = search("'text':['needle'],'withDocuments':true");
        assertTrue(with.complete());
        assertEquals(
                List.of("documents", "documents", "too_long", "yes"),
                open(with).rows("index.csv", "match"));
        assertTrue(search("'subject':['plain'],'text':['needle']").complete());
    }

    @Test
    void readsALongTextToItsEnd() {
        String lines = "> 0123456789ab\r\n".repeat(400_000);
        append(mail("long") + lines + "> old\r\n> harbour");
        append(mail("other") + lines);

        assertEquals("long", found("'text':['old harbour']"));
        assertTrue(search("'text':['old harbour']").complete());
    }

    @Test
    void doubtsAHeaderThatHidesItsFieldsBehindTheLimit() {
        append("a:\r\n".repeat(MimeLimits.HEADER_LINES_MAX) + mail("hidden"));
        assertEquals(1, search("'subject':['hidden']").unsearched());
    }

    @Test
    void showsTheFirstHitsAndGapsAndWritesAll() {
        int count = EvidenceLimits.SHOWN + 1;
        for (int i = 0; i < count; i++) {
            append(mail("needle".repeat(100)));
            append("Content-Type: application/pdf\r\n" + mail("document"));
        }
        Findings result = search("'text':['needle']");
        assertEquals(EvidenceLimits.SHOWN, result.hits().size());
        assertEquals(EvidenceLimits.SHOWN, result.gaps().size());
        assertEquals(EvidenceLimits.SHOWN_LENGTH, result.hits().getFirst().subject().length());
        assertEquals(count, open(result).rows("index.csv").size());
        assertEquals(count, open(result).rows("gaps.csv").size());
    }

    @Test
    void refusesCriteriaThatCannotBeMeant() {
        assertRefused("--text is empty", "'text':[' ']");
        assertRefused(
                "--to may be given 50 times",
                "'to':[" + "'a',".repeat(EvidenceLimits.VALUES) + "'a']");
        assertRefused(
                "--before must be later",
                "'since':'2020-01-02T00:00:00Z','before':'2020-01-01T00:00:00Z'");
    }

    private static void assertRefused(String words, String json) {
        String said =
                String.valueOf(assertThrows(MailException.class, () -> query(json)).getMessage());
        assertTrue(said.contains(words), said);
    }

    @Test
    void namesWhatIsEncryptedInsideAText() {
        append(
                mail("pgp")
                        + "-----BEGIN PGP MESSAGE-----\r\n\r\nhYaH\r\n-----END PGP MESSAGE-----\r\n");
        append(mail("plain"));
        assertEquals(
                List.of("documents"), open(search("'text':['needle']")).rows("gaps.csv", "reason"));
    }
}
