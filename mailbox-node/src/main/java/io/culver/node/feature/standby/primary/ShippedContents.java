package io.culver.node.feature.standby.primary;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.Octets;
import io.culver.model.Optionals;
import io.culver.node.feature.transfer.move.AccountPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads contents for a standby of any version, in the order in which they are wanted. A content
 * ends early at a chunk that is damaged or missing.
 */
public record ShippedContents(MessageStore metas, BlobStore blobs) {
    void read(AccountId account, List<EmailId> emails, Consumer<AccountPart.Content> out) {
        for (int from = 0; from < emails.size(); ) {
            MetaPage page =
                    metas.get(
                            account,
                            emails.subList(
                                    from, Math.min(emails.size(), from + MailboxLimits.BEGINNINGS)),
                            StoredMeta.WHOLE);
            Map<EmailId, StoredMeta> some = new LinkedHashMap<>();
            long octets = 0;
            for (EmailId email : emails.subList(from, from + page.covered())) {
                StoredMeta meta = page.found().get(email);
                if (meta != null) {
                    some.put(email, meta);
                    octets += meta.blob().size().octets();
                }
                if (octets >= MailboxLimits.BEGINNINGS_OCTETS) {
                    readTogether(account, some, out);
                    octets = 0;
                }
            }
            readTogether(account, some, out);
            from += page.covered();
        }
    }

    private void readTogether(
            AccountId account, Map<EmailId, StoredMeta> some, Consumer<AccountPart.Content> out) {
        Map<EmailId, Blob> places = new LinkedHashMap<>();
        some.forEach((email, meta) -> places.put(email, meta.blob()));
        Map<BlobId, Octets> beginnings =
                places.isEmpty()
                        ? Map.of()
                        : unlessLost(() -> blobs.beginnings(account, places)).orElse(Map.of());
        some.forEach((email, meta) -> {
            Blob blob = meta.blob();
            Optional<Octets> chunk =
                    Optional.ofNullable(beginnings.get(blob.id()))
                            .or(() ->
                                    unlessLost(() -> blobs.beginnings(account, Map.of(email, blob)))
                                            .map(it -> it.get(blob.id())));
            for (int index = 0; chunk.isPresent(); index++) {

                out.accept(new AccountPart.Content(email, meta, index, List.of(chunk.get())));
                int next = index + 1;
                chunk =
                        next < blob.chunks()
                                ? unlessLost(() -> blobs.get(account, email, blob.id(), next))
                                : Optional.empty();
            }
        });
        some.clear();
    }

    private static <T> Optional<T> unlessLost(Supplier<T> read) {
        return Optionals.unless(MailError.CORRUPTION, MailError.NO_SUCH_MESSAGE, read);
    }
}
