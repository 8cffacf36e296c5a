package io.culver.lmtp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.DeliveryResult;
import io.culver.lmtp.store.EditedContent;
import io.culver.lmtp.store.MailStore;
import io.culver.lmtp.store.Recipient;
import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.SpecialUse;
import io.culver.model.sieve.AccountNeeds;
import io.culver.model.sieve.FilterOffer;
import io.culver.model.sieve.FilteredAccount;
import io.culver.model.sieve.SeenIds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What mail filters can read and change in an account. */
class FilteredAccountTest {
    private static final FilterOffer OFFER = new FilterOffer("", false, AccountNeeds.NONE);
    private static final MailboxName SPAM = new MailboxName("Filtered/Spam");

    @TempDir private Path directory;
    private DeliveryHost host;
    private MailStore accounts;
    private Recipient ada;

    /** A message in pieces. */
    private record Text(List<String> pieces) implements Content {
        Text(String... pieces) {
            this(List.of(pieces));
        }

        @Override
        public DataSize size() {
            return new DataSize(pieces.stream().mapToLong(String::length).sum());
        }

        @Override
        public void read(Consumer<byte[]> piece) {
            pieces.forEach(it -> piece.accept(it.getBytes(US_ASCII)));
        }

        @Override
        public InputStream open() {
            return new ByteArrayInputStream(String.join("", pieces).getBytes(US_ASCII));
        }
    }

    @BeforeEach
    void start() throws IOException {
        host = new DeliveryHost(directory);
        host.addAccount("ada@example.org", "INBOX", "Lists");
        accounts = host.accounts();
        ada = accounts.find(new LoginName("ada+lists@example.org")).orElseThrow();
    }

    @AfterEach
    void stop() {
        host.close();
    }

    @Test
    void readsTheActiveScriptAndWhatItRemembers() {
        assertEquals(new DeliveryResult.Stored(), deliver());
        assertEquals(1, host.messages("ada@example.org", "Lists").size());

        host.setScript("ada@example.org", "require \"duplicate\";");
        String key = SeenIds.key("<1@example.com>");
        accounts.remember(ada.account(), Map.of(key, Duration.ofDays(1)));

        FilteredAccount filter = filter(deliver());
        assertEquals("require \"duplicate\";", filter.script());
        assertEquals(new MailboxName("Lists"), filter.mailbox());
        assertEquals(Set.of(key), filter.seen());
        assertEquals(1, host.messages("ada@example.org", "Lists").size());
    }

    private static FilteredAccount filter(DeliveryResult result) {
        return assertInstanceOf(DeliveryResult.NeedsFilter.class, result).account();
    }

    private DeliveryResult deliver() {
        return accounts.deliver(
                ada, new OpId(UUID.randomUUID()), new Text("Subject: a\r\n", "\r\n"), OFFER);
    }

    /** The node sends the script without waiting for the rest of the message. */
    @Test
    void readsTheScriptForALargeMessage() {
        host.setScript("ada@example.org", "keep;");
        var message = new Text(Collections.nCopies(100, "x".repeat(200_000)));

        DeliveryResult result = accounts.deliver(ada, new OpId(UUID.randomUUID()), message, OFFER);

        assertEquals("keep;", filter(result).script());
    }

    @Test
    void createsMailboxesAndStoresMail() {
        var id = new OpId(UUID.randomUUID());
        var flags = Flags.of(Flag.SEEN);
        var message = new Text("Subject: a\r\n", "\r\nText\r\n");
        MailException missing =
                assertThrows(
                        MailException.class,
                        () ->
                                accounts.store(
                                        ada.account(), SPAM, flags, id, message, Optional.empty()));
        assertEquals(MailError.NO_SUCH_TARGET, missing.error());

        accounts.create(ada.account(), SPAM, Optional.of(SpecialUse.JUNK));
        accounts.create(ada.account(), SPAM, Optional.empty());
        accounts.store(ada.account(), SPAM, flags, id, message, Optional.empty());
        accounts.store(ada.account(), SPAM, flags, id, message, Optional.empty());

        assertEquals(
                List.of("Subject: a\r\n\r\nText\r\n"),
                host.messages("ada@example.org", SPAM.value()));
        host.setScript("ada@example.org", "require \"mailbox\";");
        assertTrue(
                filter(deliver()).mailboxes().stream()
                        .anyMatch(it -> it.use().equals(Optional.of(SpecialUse.JUNK))));
    }

    @Test
    void replacesTheBeginningOfAMessage() throws IOException {
        var message = new Text("Subject: a\r\n", "\r\nText\r\n");
        for (int skipped = 0; skipped < 20; skipped++) {
            var edited = new EditedContent("To: b\r\n".getBytes(US_ASCII), skipped, message);
            var read = new StringBuilder();
            edited.read(piece -> read.append(new String(piece, US_ASCII)));
            String expected = "To: b\r\n" + "Subject: a\r\n\r\nText\r\n".substring(skipped);
            assertEquals(expected, read.toString());
            assertEquals(expected, new String(edited.open().readAllBytes(), US_ASCII));
            assertEquals(expected.length(), edited.size().octets());
        }
    }

    /** As two front ends do that want to answer the same sender. */
    @Test
    void onlyTheFirstCallerRemembersAnIdAsNew() {
        String key = SeenIds.key("reply");
        Duration week = Duration.ofDays(7);
        assertTrue(accounts.rememberIfNew(ada.account(), key, week));
        assertFalse(accounts.rememberIfNew(ada.account(), key, week));

        accounts.remember(ada.account(), Map.of(key, Duration.ZERO));
        assertTrue(accounts.rememberIfNew(ada.account(), key, week));
    }
}
