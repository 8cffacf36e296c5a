package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.mime.MimeLimits;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What every store with {@link SlimMetas} must do. */
public abstract class SlimMetasContract {
    protected static final EmailId FIRST = new EmailId(1);
    protected static final String MAIL = "Received: by x\r\nSubject: old\r\n\r\ntext";

    protected final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract MessageStore writer();

    /** Has cached nothing of what the writer stores. */
    protected abstract MessageStore reader();

    protected SlimMetas slim() {
        return writer().slimMetas().orElseThrow();
    }

    /** The meta that an upload makes. */
    public static MessageMeta meta(BlobId blob, String mail) {
        byte[] octets = mail.getBytes(StandardCharsets.ISO_8859_1);
        var content =
                new ContentWriter(
                        MemoryStore.open().blobs(),
                        new AccountId(UUID.randomUUID()),
                        new PendingWrites(Runnable::run),
                        blob,
                        new DataSize(octets.length),
                        false);
        content.write(ByteBuffer.wrap(octets));
        return content.finish();
    }

    /** Returns the sealed meta. */
    @CanIgnoreReturnValue
    protected Octets put(EmailId email, String mail) {
        MessageMeta meta = meta(ContentBlob.of(account, email), mail);
        writer().put(account, email, meta);
        return Octets.wrap(StoredMeta.seal(account, email, meta));
    }

    protected Optional<StoredMeta> find(EmailId email) {
        return Optional.ofNullable(reader().get(account, List.of(email)).found().get(email));
    }

    @Test
    void movesLargeMetasOfTwoPartitionsBackAndForth() {
        Map<EmailId, Octets> whole = new HashMap<>();
        for (int id = 250; id < 258; id++) {
            var email = new EmailId(id);
            whole.put(email, put(email, "References: " + "x".repeat(60_000) + "\r\n" + MAIL));
        }
        List<EmailId> emails = List.copyOf(whole.keySet());
        Map<EmailId, Octets> keys = reader().sortKeys(account, emails);
        for (int round = 0; round < 2; round++) {
            slim().slim(account, emails);
            slim().slim(account, emails);
            emails.forEach(it -> assertTrue(find(it).orElseThrow().isSlim()));
            assertEquals(keys, reader().sortKeys(account, emails));
            slim().makeWhole(account, whole);
            whole.forEach((it, sealed) ->
                    assertEquals(sealed, find(it).orElseThrow().sealed(account, it)));
        }
    }

    @Test
    void aDeletedMetaStaysAway() {
        Octets whole = put(FIRST, MAIL);
        slim().slim(account, List.of(FIRST));
        writer().delete(account, FIRST);
        slim().makeWhole(account, Map.of(FIRST, whole));
        assertEquals(Optional.empty(), find(FIRST));
    }

    @Test
    void anIdThatIsUsedAgainCanBeSlimmedAgain() {
        for (String text : List.of("one", "two")) {
            put(FIRST, "Subject: x\r\n\r\n" + text);
            slim().slim(account, List.of(FIRST));
            assertEquals(
                    text, find(FIRST).filter(StoredMeta::isSlim).orElseThrow().decode().preview());
            writer().delete(account, FIRST);
        }
    }

    @Test
    void aMetaWithoutItsHeaderStays() {
        put(FIRST, "X: " + "x".repeat(MimeLimits.KEPT_HEADER_OCTETS_MAX) + "\r\n" + MAIL);
        slim().slim(account, List.of(FIRST));
        assertFalse(find(FIRST).orElseThrow().isSlim());
    }
}
