package io.culver.search.exact;

import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.search.TextScan;
import io.culver.mailbox.store.Store;
import io.culver.mime.text.AttachedDocuments;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.SearchCriteria;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** The results of the scan by which the mailbox service searches without an index. */
final class OwnerScan {
    private final AccountId account = new AccountId(UUID.randomUUID());
    private final List<EmailId> emails = new ArrayList<>();
    private final List<EmailId> withoutDocuments = new ArrayList<>();
    private final TextScan scan;

    /** Stores the messages. Their positions in the list, counted from 1, are their email ids. */
    OwnerScan(Store store, List<byte[]> mails) {
        for (byte[] mail : mails) {
            EmailId email = new EmailId(emails.size() + 1L);
            MessageMeta meta = put(store, email, mail);
            emails.add(email);
            if (AttachedDocuments.of(meta.structure()).isEmpty()) {
                withoutDocuments.add(email);
            }
        }
        var damages = new DamagedContents(new SimpleMeterRegistry());
        scan = new TextScan(store, damages, mails.size(), Clock.systemUTC(), () -> false);
    }

    private MessageMeta put(Store store, EmailId email, byte[] mail) {
        var writes = new PendingWrites(Runnable::run);
        var size = new DataSize(mail.length);
        var content =
                new ContentWriter(
                        store.blobs(), account, writes, new BlobId(UUID.randomUUID()), size, false);
        content.write(ByteBuffer.wrap(mail));
        MessageMeta meta = content.finish();
        writes.await();
        writes.throwFailure();
        store.messages().put(account, email, meta);
        return meta;
    }

    /** Those of the results that the scan can decide without attached documents. */
    List<Long> decidable(SearchCriteria wanted, List<Long> found) {
        return found.stream().filter(it -> scanned(wanted).contains(new EmailId(it))).toList();
    }

    /** The messages that the scan finds. */
    List<Long> find(SearchCriteria wanted) {
        return Arrays.stream(
                        scan.scan(account, List.of(wanted), scanned(wanted))
                                .getFirst()
                                .emails()
                                .toArray())
                .boxed()
                .toList();
    }

    private List<EmailId> scanned(SearchCriteria wanted) {
        return wanted instanceof SearchCriteria.Header ? emails : withoutDocuments;
    }
}
