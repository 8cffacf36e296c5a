package io.culver.mailbox.codec;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpWindow;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.RecentMarks;
import io.culver.mailbox.domain.RecentOps;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaLimits;
import io.culver.model.Uid;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.storage.codec.ChecksummedFrame;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An outline as it is stored with the head of a log.
 *
 * @param hash of the last entry that it contains
 * @param tailOctets approximate size of the entries since the checkpoint
 * @param marks may be newer or older than the outline
 */
public record StoredOutline(
        Outline outline, Optional<EntryHash> hash, long tailOctets, RecentMarks marks) {
    /** The outline of an account before its first entry, which any later head ignores. */
    public static final StoredOutline NONE =
            new StoredOutline(
                    Outline.of(AccountState.EMPTY), Optional.empty(), 0, RecentMarks.NONE);

    public StoredOutline with(RecentMarks other) {
        return new StoredOutline(outline, hash, tailOctets, other);
    }

    /** Whether this is the account after the entry with this number and hash. */
    public boolean isAt(ModSeq seq, Optional<EntryHash> lastHash) {
        return outline.state().seq().equals(seq) && hash.equals(lastHash);
    }

    /** The octets to store: only the marks if the outline is too large, and else nothing. */
    public Optional<Octets> encode(AccountId account) {
        return seal(message(), account).or(() -> encodeMarks(account));
    }

    /** As {@link #encode}, but {@link #decode} returns only the marks. */
    public Optional<Octets> encodeRough(AccountId account) {
        return seal(NONE.with(marks).message().setRough(with(RecentMarks.NONE).message()), account)
                .or(() -> encodeMarks(account));
    }

    private Optional<Octets> encodeMarks(AccountId account) {
        return marks.equals(RecentMarks.NONE)
                ? Optional.empty()
                : seal(NONE.with(marks).message(), account);
    }

    private CheckpointProto.Outline.Builder message() {
        var message =
                CheckpointProto.Outline.newBuilder()
                        .setRoot(RootCodec.message(root()))
                        .addAllOperations(outline.ops().digests())
                        .setMilliseconds(outline.ops().latest().toEpochMilli())
                        .setTailOctets(tailOctets);
        if (!marks.equals(RecentMarks.NONE)) {
            message.setRecent(encode(marks));
        }
        outline.state()
                .mailboxes()
                .forEach(it ->
                        message.getCatalogueBuilder()
                                .addMailboxes(
                                        CatalogueCodec.encode(new StoredMailbox(it, List.of()))));
        return message;
    }

    private static Optional<Octets> seal(
            CheckpointProto.Outline.Builder message, AccountId account) {
        return Optional.of(ChecksummedFrame.seal(message.build(), place(account)))
                .filter(it -> it.size() <= MemoryLimits.OUTLINE_OCTETS);
    }

    private static CheckpointProto.RecentMarks encode(RecentMarks marks) {
        var message = CheckpointProto.RecentMarks.newBuilder().setLife(marks.life().value());
        marks.first().keySet().stream()
                .sorted(Comparator.comparingLong(MailboxId::value))
                .forEach(it ->
                        message.addMailboxIds(it.value()).addUids((int) marks.from(it).value()));
        return message.build();
    }

    private static RecentMarks marks(CheckpointProto.RecentMarks message) {
        if (message.getMailboxIdsCount() != message.getUidsCount()) {
            throw new IllegalArgumentException("marks and mailboxes differ in number");
        }
        Map<MailboxId, Uid> first = new HashMap<>();
        for (int i = 0; i < message.getUidsCount(); i++) {
            var uid = new Uid(Integer.toUnsignedLong(message.getUids(i)));
            first.put(new MailboxId(message.getMailboxIds(i)), uid);
        }
        return new RecentMarks(new ModSeq(message.getLife()), first);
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
                message.getTailOctets(),
                marks(message.getRecent()));
    }

    /**
     * Absent unless {@link #encodeRough} has stored an outline. Can fail with {@code CORRUPTION}.
     */
    public static Optional<StoredOutline> decodeRough(Octets octets, AccountId account) {
        return ChecksummedFrame.open(
                octets, CheckpointProto.Outline.parser(), StoredOutline::rough, place(account));
    }

    private static Optional<StoredOutline> rough(CheckpointProto.Outline message) {
        return message.hasRough()
                ? Optional.of(decode(message.getRough()).with(marks(message.getRecent())))
                : Optional.empty();
    }

    private static long[] place(AccountId account) {
        return new long[] {
            account.value().getMostSignificantBits(), account.value().getLeastSignificantBits()
        };
    }
}
