package io.culver.mailbox.contents;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.ingest.SweptReplies;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes contents. The octets are deleted before the metadata that names them, so that an
 * interrupted deletion can be repeated.
 */
public final class DeleteContents implements ContentDeleter {
    private static final Logger log = LoggerFactory.getLogger(DeleteContents.class);

    /** So many times the highest chunk that was found, in case the next probe hit a gap. */
    private static final int SPARE = 4;

    private final MessageStore metas;
    private final BlobStore blobs;

    public DeleteContents(MessageStore metas, BlobStore blobs) {
        this.metas = metas;
        this.blobs = blobs;
    }

    /**
     * Keeps contents with damaged metadata, which lacks the number of chunks. An operator must
     * examine them.
     */
    @Override
    public int delete(AccountId account, List<EmailId> emails) {
        return deletePages(account, emails, _ -> {});
    }

    @Override
    public int sweep(AccountId account, List<EmailId> emails, AccountState present) {
        return deletePages(account, emails, new SweptReplies(metas, account, present)::unlink);
    }

    @Override
    public void unlink(AccountId account, List<EmailId> emails, AccountState present) {
        var replies = new SweptReplies(metas, account, present);
        for (int from = 0; from < emails.size(); ) {
            MetaPage page = metas.get(account, emails.subList(from, emails.size()));
            replies.unlink(page);
            from += page.covered();
        }
    }

    private int deletePages(
            AccountId account, List<EmailId> emails, Consumer<MetaPage> beforeEach) {
        int deleted = 0;
        for (int from = 0; from < emails.size(); ) {
            MetaPage page = metas.get(account, emails.subList(from, emails.size()));
            beforeEach.accept(page);
            Set<EmailId> kept = deleteSound(account, page);
            kept.forEach(it -> logKept(account, it));
            deleted += page.found().size() - kept.size();
            from += page.covered();
        }
        return deleted;
    }

    private static void logKept(AccountId account, EmailId email) {
        log.atWarn()
                .addKeyValue("account", account)
                .addKeyValue("email", email)
                .log("Content not deleted, as its metadata is damaged");
    }

    /**
     * Deletes one chunk each: larger contents have metadata before their first chunk is written.
     */
    @Override
    public void deleteWithoutMeta(AccountId account, List<EmailId> emails) {
        emails.forEach(it -> blobs.delete(ContentBlob.of(account, it), 1));
    }

    @Override
    public int deleteAll(AccountId account, List<EmailId> emails, long unswept) {
        Set<EmailId> withoutMeta = new HashSet<>(emails);
        for (int from = 0; from < emails.size(); ) {
            MetaPage page = metas.get(account, emails.subList(from, emails.size()));
            Set<EmailId> damaged = new HashSet<>(page.damaged());
            damaged.addAll(deleteSound(account, page));
            damaged.forEach(email -> deleteDamaged(account, email));
            withoutMeta.removeAll(page.found().keySet());
            withoutMeta.removeAll(page.damaged());
            from += page.covered();
        }
        deleteWithoutMeta(
                account, withoutMeta.stream().filter(it -> it.value() >= unswept).toList());
        return emails.size() - withoutMeta.size();
    }

    /**
     * Only the metadata had the number of chunks. It is bounded by probes, as a lost key leaves all
     * messages of an account without metadata, and each can have thousands of chunks.
     */
    private void deleteDamaged(AccountId account, EmailId email) {
        BlobId blob = ContentBlob.of(account, email);
        int most = chunks(MailboxLimits.MESSAGE_SIZE);
        int highest = Integer.highestOneBit(most - 1);
        while (highest > 1 && !exists(blob, highest)) {
            highest /= 2;
        }
        blobs.delete(blob, Math.min(most, SPARE * highest));
        metas.delete(account, email);
    }

    private boolean exists(BlobId blob, int chunk) {
        try {
            var _ = blobs.uncached().getUnencrypted(blob, chunk);
            return true;
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_MESSAGE, MailError.CORRUPTION);
            return failure.error() == MailError.CORRUPTION;
        }
    }

    @Override
    public OptionalLong firstId(AccountId account, long from, long to) {
        long at = metas.skipUnused(account, from, to);
        while (at < to) {
            long end = Math.min(to, at + RetentionLimits.SWEPT_AT_ONCE);
            MetaPage page =
                    metas.get(account, LongStream.range(at, end).mapToObj(EmailId::new).toList());
            OptionalLong first =
                    Stream.concat(page.found().keySet().stream(), page.damaged().stream())
                            .mapToLong(EmailId::value)
                            .min();
            if (first.isPresent()) {
                return first;
            }
            at = metas.skipUnused(account, end, to);
        }
        return OptionalLong.empty();
    }

    /** Returns the contents that stay, as their metadata cannot be decoded. */
    private Set<EmailId> deleteSound(AccountId account, MetaPage page) {
        Map<EmailId, Blob> sound = new LinkedHashMap<>();
        Set<EmailId> damaged = new HashSet<>();
        page.found()
                .forEach((email, stored) -> {
                    try {
                        sound.put(email, Blob.of(stored.decode()));
                    } catch (MailException _) {
                        damaged.add(email);
                    }
                });
        if (!sound.isEmpty()) {
            blobs.deleteOctets(account, sound);
            metas.deleteAll(account, sound.keySet());
        }
        return damaged;
    }

    private static int chunks(DataSize size) {
        return Math.toIntExact(Math.ceilDiv(size.octets(), MailboxLimits.CHUNK_OCTETS));
    }

    /** Also the contents whose ids a log does not show, as it is damaged or its key is lost. */
    @Override
    public void forget(AccountId account) {
        for (List<EmailId> rest = listAfter(account, 0);
                !rest.isEmpty();
                rest = listAfter(account, rest.getLast().value())) {
            deleteAll(account, rest, Long.MAX_VALUE);
        }
        metas.threads().deleteAll(account);
    }

    private List<EmailId> listAfter(AccountId account, long email) {
        try {
            return metas.listAfter(account, email);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return List.of(); // a damaged file must not keep the account for ever
        }
    }
}
