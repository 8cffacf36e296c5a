package io.culver.node.feature.standby.follower;

import io.culver.mailbox.ingest.ArrivingReplies;
import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.ingest.ContentGroups;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.transfer.move.AccountPart;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches those contents of an account that this site lacks. A meta is stored after its octets, and
 * a stored content is never replaced. For one use.
 */
final class ContentCopy {
    private final Store store;
    private final AccountId account;
    private final PendingWrites writes;
    private final ContentGroups groups;
    private final ArrivingReplies replies;
    private final Consumer<EmailId> missing;
    private final SequencedSet<EmailId> wanted = new LinkedHashSet<>();
    private final LongConsumer pace;
    private @Nullable ContentCheck check;
    private boolean hasStored;

    /**
     * @param missing gets each content that the primary could not send
     * @param pace gets the size of each chunk, and may wait
     */
    ContentCopy(
            StandbyNode node,
            AccountId account,
            ArrivingReplies replies,
            Consumer<EmailId> missing,
            LongConsumer pace) {
        this.pace = pace;
        this.replies = replies;
        this.store = node.store();
        this.account = account;
        this.missing = missing;
        writes = new PendingWrites(node.core().node().threads().calls());
        groups = new ContentGroups(store.messages(), account, writes);
    }

    /**
     * The contents are durable with the next write of the log.
     *
     * @param brought spares the call, if it has all that are wanted
     * @param before is called before a content is stored
     */
    void fetch(
            Primary primary,
            List<EmailId> emails,
            List<AccountPart.Content> brought,
            Consumer<EmailId> before) {
        wanted.addAll(emails);
        for (int from = 0; from < emails.size(); ) {
            MetaPage page = store.messages().get(account, emails.subList(from, emails.size()));
            wanted.removeAll(page.found().keySet());
            from += page.covered();
        }
        Consumer<AccountPart.Content> each =
                piece -> {
                    take(piece, before);
                    piece.chunks().forEach(chunk -> pace.accept(chunk.size()));
                };
        try {
            if (wanted.stream()
                    .allMatch(email -> brought.stream().anyMatch(it -> it.email().equals(email)))) {
                brought.forEach(each);
            } else {
                primary.contents(account, List.copyOf(wanted), each);
            }
            finishWrites();
        } finally {
            writes.await();
        }
        wanted.forEach(missing);
    }

    boolean hasStored() {
        return hasStored;
    }

    void finishWrites() {
        groups.finish();
        awaitWrites();
    }

    private void awaitWrites() {
        writes.await();
        writes.throwFailure();
    }

    private void take(AccountPart.Content piece, Consumer<EmailId> before) {
        if (!wanted.contains(piece.email())) {
            return;
        }
        if (piece.first() == 0) {
            while (!wanted.getFirst().equals(piece.email())) {
                missing.accept(wanted.removeFirst());
            }
            before.accept(piece.email());
            check = new ContentCheck(account, piece);
        }
        ContentCheck begun = check;
        if (begun != null) {
            begun.take(piece).ifPresent(it -> store(piece, begun, it));
        }
    }

    /** Each store decides for itself what it compresses. */
    private void store(AccountPart.Content piece, ContentCheck begun, byte[] plain) {
        MessageMeta meta = begun.meta();
        int index = piece.first();
        BlobStore blobs = store.blobs();
        boolean isKeptWhole = store.messages().keepsOctets(meta.size());
        Octets chunk =
                isKeptWhole
                        ? ChunkFormat.encodePlain(meta.blob(), index, plain, plain.length)
                        : ChunkFormat.encodeFor(blobs, meta.blob(), index, plain, plain.length);

        if (!begun.isWhole()) {
            writes.begin(() -> blobs.put(account, meta.blob(), index, chunk));
            return;
        }
        if (index > 0) {
            awaitWrites();
        }
        if (isKeptWhole) {
            groups.add(new NewContent(piece.email(), meta, Optional.of(chunk)));
        } else {
            writes.begin(() -> {
                blobs.put(account, meta.blob(), index, chunk);
                store.messages().put(account, piece.email(), meta);
            });
        }
        replies.add(piece.email(), meta);
        wanted.remove(piece.email());
        hasStored = true;
    }
}
