package io.culver.mailbox.codec;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpWindow;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.RecentOps;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaLimits;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An outline as it is stored with the head of a log.
 *
 * @param hash of the last entry that it contains
 * @param tailOctets approximate size of the entries since the checkpoint
 */
public record StoredOutline(Outline outline, Optional<EntryHash> hash, long tailOctets) {
    /** Whether this is the account after the entry with this number and hash. */
    public boolean isAt(ModSeq seq, Optional<EntryHash> lastHash) {
        return outline.state().seq().equals(seq) && hash.equals(lastHash);
    }

    /** The octets to store; absent if they are too many. */
    public Optional<Octets> encode(AccountId account) {
        var message =
                CheckpointProto.Outline.newBuilder()
                        .setRoot(RootCodec.message(root()))
                        .addAllOperations(outline.ops().digests())
                        .setMilliseconds(outline.ops().latest().toEpochMilli())
                        .setTailOctets(tailOctets);
        outline.state()
                .mailboxes()
                .forEach(it ->
                        message.getCatalogueBuilder()
                                .addMailboxes(
                                        CatalogueCodec.encode(new StoredMailbox(it, List.of()))));
        return Optional.of(ChecksummedFrame.seal(message.build(), place(account)))
                .filter(it -> it.size() <= MemoryLimits.OUTLINE_OCTETS);
    }

    private CheckpointRoot root() {
        AccountState state = outline.state();
        return new CheckpointRoot(
                state.counters(),
                hash,
                Optional.empty(),
                List.copyOf(state.subscriptions()),
                state.quotaSettings(),
                state.quota(QuotaLimits.NONE).usage(),
                state.annotations(),
                OpWindow.EMPTY,
                List.of(),
                List.of(),
                List.of(),
                Superseded.NONE,
                0,
                RetainedPast.NOTHING);
    }

    /** Decodes an outline. Can fail with {@code CORRUPTION}. */
    public static StoredOutline decode(Octets octets, AccountId account) {
        return ChecksummedFrame.open(
                octets, CheckpointProto.Outline.parser(), StoredOutline::decode, place(account));
    }

    private static StoredOutline decode(CheckpointProto.Outline message) {
        CheckpointRoot root = RootCodec.root(message.getRoot());
        List<MailboxState> mailboxes =
                message.getCatalogue().getMailboxesList().stream()
                        .map(it -> CatalogueCodec.decode(it).mailbox())
                        .toList();
        AccountState empty =
                AccountState.of(
                        root.counters(),
                        mailboxes,
                        root.subscriptions(),
                        root.quota(),
                        root.annotations(),
                        OpWindow.EMPTY);
        CheckpointProto.Root.Usage usage = message.getRoot().getUsage();
        var ops =
                new RecentOps(
                        message.getOperationsList(),
                        Instant.ofEpochMilli(message.getMilliseconds()));
        return new StoredOutline(
                Outline.of(empty, usage.getMessages(), usage.getOctets(), ops),
                root.hash(),
                message.getTailOctets());
    }

    private static long[] place(AccountId account) {
        return new long[] {
            account.value().getMostSignificantBits(), account.value().getLeastSignificantBits()
        };
    }
}
