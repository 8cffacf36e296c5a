package io.culver.mailbox.contents;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.runtime.Parallel;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;

/** Reads the metadata of contents, fetching the next page while the previous one is sent. */
public final class DescribeContents {
    private final MessageStore messages;
    private final ExecutorService threads;
    private final DamagedContents damages;

    /**
     * Reads from this store.
     *
     * @param threads read pages ahead
     */
    public DescribeContents(
            MessageStore messages, ExecutorService threads, DamagedContents damages) {
        this.damages = damages;
        this.messages = messages;
        this.threads = threads;
    }

    /**
     * Passes on the metadata in the requested order; deleted contents are left out. Fails with
     * {@code LIMIT} for too many; {@code CORRUPTION} after all intact ones if some are damaged.
     */
    public void describe(
            AccountId account, List<EmailId> emails, BiConsumer<EmailId, StoredMeta> out) {
        describe(account, emails, Set.of(), out);
    }

    /** The same for a caller that needs only these parts; none means all. */
    public void describe(
            AccountId account,
            List<EmailId> emails,
            Set<MetaPart> parts,
            BiConsumer<EmailId, StoredMeta> out) {
        if (emails.size() > MailboxLimits.DESCRIBED_CONTENTS) {
            throw MailboxLimit.DESCRIBED_CONTENTS.refusal();
        }
        Optional<Future<MetaPage>> next = Optional.empty();
        Set<EmailId> damaged = new HashSet<>();
        int end;
        for (int first = 0; first < emails.size(); first = end) {
            MetaPage page =
                    next.isPresent()
                            ? Reads.await(next.get())
                            : messages.get(account, page(emails, first), parts);
            end = first + page.covered();
            next =
                    end < emails.size()
                            ? Optional.of(read(account, page(emails, end), parts))
                            : Optional.empty();
            for (EmailId email : emails.subList(first, end)) {
                StoredMeta meta = page.found().get(email);
                if (meta != null) {
                    out.accept(email, meta);
                }
            }
            damaged.addAll(page.damaged());
        }
        damaged.forEach(it -> damages.report(account, it));
        if (!damaged.isEmpty()) {
            throw DamagedContents.refusal();
        }
    }

    /**
     * Passes on the stored sort keys of each thousand contents, with the ids of these, in the
     * requested order. There may be none, and some of other contents.
     */
    public void sortKeys(
            AccountId account,
            List<EmailId> emails,
            BiConsumer<List<EmailId>, Map<EmailId, Octets>> out) {
        Iterator<List<EmailId>> pages =
                emails.stream()
                        .gather(Gatherers.windowFixed(MailboxLimits.IDS_PER_CALL))
                        .iterator();
        if (!pages.hasNext()) {
            return;
        }
        List<EmailId> page = pages.next();
        Future<Map<EmailId, Octets>> read = readSortKeys(account, page);
        while (pages.hasNext()) {
            Map<EmailId, Octets> found = Reads.await(read);
            List<EmailId> next = pages.next();
            read = readSortKeys(account, next);
            out.accept(page, found);
            page = next;
        }
        out.accept(page, Reads.await(read));
    }

    private Future<Map<EmailId, Octets>> readSortKeys(AccountId account, List<EmailId> page) {
        return Parallel.begin(threads, () -> messages.sortKeys(account, page));
    }

    private Future<MetaPage> read(AccountId account, List<EmailId> page, Set<MetaPart> parts) {
        return Parallel.begin(threads, () -> messages.get(account, page, parts));
    }

    private static List<EmailId> page(List<EmailId> emails, int first) {
        return emails.subList(first, Math.min(first + MailboxLimits.METAS_PER_READ, emails.size()));
    }
}
