package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Span;
import io.culver.node.feature.standby.link.SiteLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages that an account has got here since the fork. Each stands for one equal message of
 * the former primary: an MTA or a mail program has sent it again. Reads only the octets of those
 * whose envelope is asked for. For one thread.
 */
final class Arrivals {
    private record Unread(EmailId email, Blob blob, int count) {}

    private final Store store;
    private final AccountId account;
    private final Map<Integer, List<Unread>> byEnvelope = new HashMap<>();
    private final Map<String, Integer> byDigest = new HashMap<>();

    Arrivals(Store store, AccountId account, Map<EmailId, Integer> arrived) {
        this.store = store;
        this.account = account;
        List<EmailId> emails =
                arrived.keySet().stream().sorted(Comparator.comparingLong(EmailId::value)).toList();
        for (int from = 0; from < emails.size(); ) {
            MetaPage page =
                    store.messages()
                            .get(
                                    account,
                                    emails.subList(
                                            from,
                                            Math.min(emails.size(), from + SiteLimits.PER_CALL)));
            page.found().forEach((email, meta) -> add(email, meta, arrived.getOrDefault(email, 0)));
            from += page.covered();
        }
    }

    private void add(EmailId email, StoredMeta meta, int count) {
        byEnvelope
                .computeIfAbsent(meta.decode().envelope().hashCode(), _ -> new ArrayList<>())
                .add(new Unread(email, meta.blob(), count));
    }

    /** Uses up an equal message. Returns false if none is left. */
    boolean take(Envelope envelope, String digest) {
        Optional.ofNullable(byEnvelope.remove(envelope.hashCode()))
                .orElse(List.of())
                .forEach(this::read);
        return byDigest.merge(digest, -1, Integer::sum) >= 0;
    }

    private void read(Unread message) {
        var digest = new DeliveryDigest();
        try {
            new BlobReader(store.blobs(), account)
                    .read(
                            message.email,
                            message.blob,
                            new Span(0, message.blob.size().octets()),
                            (chunk, _) -> digest.add(chunk.shared()));
            byDigest.merge(digest.finish(), message.count, Integer::sum);
        } catch (MailException failure) {
            // A damaged message stands for nothing.
            failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_MESSAGE);
        }
    }
}
