package io.culver.http.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.http.console.text.Language;
import io.culver.http.console.text.Words;
import io.culver.http.web.Request;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.listing.FindAccounts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PagePartsTest {
    private static final String HEAD =
            "--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n";
    private static final String END = "\r\n--b--\r\n";

    private static String uploaded(String body) throws IOException {
        var request =
                new Request(
                        "POST",
                        "/",
                        Map.of(),
                        Map.of("content-type", "multipart/form-data; boundary=b"),
                        new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)),
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                        true);
        return new String(Upload.content(request).readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void anUploadIsItsFileAlone() throws IOException {
        assertEquals("ä\r\n\r\n--\r\n", uploaded(HEAD + "ä\r\n\r\n--\r\n" + END));
        assertEquals(1 << 20, uploaded(HEAD + "a\r\n-".repeat(1 << 18) + END).length());
        assertThrows(IOException.class, () -> uploaded(HEAD + END));
        assertThrows(IOException.class, () -> uploaded(HEAD + "cut off"));
        assertThrows(IOException.class, () -> uploaded(""));
        assertThrows(
                IOException.class,
                () -> uploaded("a".repeat(Upload.HEADER_OCTETS) + HEAD + "a" + END));
    }

    @Test
    void aListingJoinsShortPagesUpToItsBound() {
        Listing.Source<Integer> everyThird =
                (after, _) -> {
                    int next = Integer.parseInt(after.orElse("0")) + 1;
                    return new Listing<>(
                            next % 3 == 0 ? List.of(next) : List.of(),
                            Optional.of(String.valueOf(next)));
                };
        assertEquals(
                new Listing<>(List.of(3, 6), Optional.of("6")),
                Listing.of(Optional.empty(), 2, everyThird));
        assertEquals(
                Optional.of(String.valueOf(Listing.MAX_CALLS)),
                Listing.of(Optional.empty(), Listing.SIZE, everyThird).next());
    }

    /** The calls for one page of a search in an endless directory, which has Ada. */
    private static List<Integer> limitsOfSearch(String text, Optional<String> after) {
        var ada = new LoginName("ada@example.org");
        var match =
                new FindAccounts.Match(ada, ada, List.of("ada", ada.value()).contains(text), false);
        List<Integer> limits = new ArrayList<>();
        var found =
                PeoplePage.find(
                        text,
                        after,
                        (from, limit) -> {
                            limits.add(limit.orElseThrow());
                            return new Listing<>(
                                    from.isEmpty() ? List.of(match) : List.of(),
                                    Optional.of("more"));
                        });
        assertEquals(
                new Listing<>(after.isEmpty() ? List.of(match) : List.of(), Optional.of("more")),
                found);
        return limits;
    }

    @Test
    void onlyAWholeAddressEndsTheSearch() {
        assertEquals(List.of(1), limitsOfSearch("ada@example.org", Optional.empty()));
        assertEquals(
                Listing.MAX_CALLS, limitsOfSearch("ada@example.org", Optional.of("more")).size());
        assertEquals(Listing.MAX_CALLS, limitsOfSearch("ada", Optional.empty()).size());
        assertEquals(1 + Listing.MAX_CALLS, limitsOfSearch("ada@ex", Optional.empty()).size());
    }

    @Test
    void sizesInFieldsLoseNothing() {
        assertEquals(
                List.of("0", "1000", "1536M", "2048T"),
                Stream.of(0L, 1000L, 3L << 29, 1L << 51).map(Amounts::size).toList());
        assertEquals(
                new QuotaSetting.AtMost(20L << 30),
                new QuotaAmount("20 GiB").of(QuotaResource.STORAGE));
    }

    @Test
    void programsAreNamedAsPeopleNameThem() {
        var sentences =
                new Sentences(new Words(Language.ALL.getFirst(), ZoneOffset.UTC, Instant.EPOCH));
        assertEquals(
                "Mail on iOS",
                sentences.programName(
                        "name=Mail, version=16.0, vendor=Fruit, Inc., os=iOS, os-version=18.1"));
        assertEquals("Mail 16.0", sentences.programVersion("name=Mail, version=16.0"));
        assertEquals("a program without a name", sentences.programName(""));
    }

    @Test
    void aLoginLeadsOnlyToOwnPages() {
        assertEquals("/past?account=a%40b", LoginPage.next(Optional.of("/past?account=a%40b")));
        for (String other :
                List.of(
                        "//other.example",
                        "/\\other.example",
                        "https://other.example",
                        "/past\r\nX: y")) {
            assertEquals("/", LoginPage.next(Optional.of(other)));
        }
    }

    @Test
    void aCellIsNoFormula() {
        assertEquals(
                List.of("\"'=1+1\"", "\"' @x\"", "\"a;'=\"\"b\"", "\"a-b\""),
                Stream.of("=1+1", " @x", "a;=\"b", "a-b").map(AccountTable::cell).toList());
    }
}
