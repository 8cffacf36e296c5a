package io.culver.transfer.mail;

import io.culver.model.AccountId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailboxName;
import io.culver.model.MailboxSnapshot;
import io.culver.model.Optionals;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.grpc.LogEnd;
import io.culver.transfer.grpc.ServiceConnection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Repeats in an account the flag changes and deletions made at the source since the last import. A
 * message is found by the hash of its content, in the mailbox that it was imported into. Messages
 * that the owner has moved out of that mailbox stay as they are.
 */
public final class SourceChanges {
    private final ServiceConnection client;
    private final AccountId account;
    private final AccountMail mail;
    private final ImportedFolders folders;

    /**
     * @param root the mailbox for messages that are in no folder of the source
     */
    public SourceChanges(
            ServiceConnection client, AccountId account, MailboxName root, RandomGenerator random) {
        this.client = client;
        this.account = account;
        this.mail = new AccountMail(client.channel(), account, random);
        this.folders = new ImportedFolders(mail, root);
    }

    /** See {@link LogEnd#read}. */
    public LogEnd logEnd() {
        return LogEnd.read(client, account);
    }

    /**
     * Flags of a message at the source: at the last import, and today.
     *
     * @param sha256 the SHA-256 of its content, in hexadecimal
     */
    public record Flagged(String sha256, Flags before, Flags after) {}

    /**
     * Adds flags that were added at the source, and removes those that were removed there. Other
     * flags stay. Returns how many of the messages were found.
     */
    public long flag(String folder, Collection<Flagged> changes) {
        Optional<MailboxSnapshot> mailbox = changes.isEmpty() ? Optional.empty() : open(folder);
        if (mailbox.isEmpty()) {
            return 0;
        }
        Map<FlagChange, List<Uid>> uidsByChange = new HashMap<>();
        long found =
                find(
                        mailbox.get(),
                        changes,
                        Flagged::sha256,
                        (change, uid) -> {
                            Flags added = change.after().minus(change.before());
                            Flags removed = change.before().minus(change.after());
                            put(uidsByChange, new FlagChange.Add(added), uid);
                            put(uidsByChange, new FlagChange.Remove(removed), uid);
                        });
        uidsByChange.forEach(
                (change, uids) -> mail.store(mailbox.get(), UidSet.copyOf(uids), change));
        return found;
    }

    /**
     * Deletes messages that have gone from the folder at the source, and returns how many were
     * found.
     *
     * @param digests the SHA-256 of their contents in hexadecimal, one for each message
     */
    public long delete(String folder, Collection<String> digests) {
        Optional<MailboxSnapshot> mailbox = digests.isEmpty() ? Optional.empty() : open(folder);
        if (mailbox.isEmpty()) {
            return 0;
        }
        List<Uid> uids = new ArrayList<>();
        long found = find(mailbox.get(), digests, it -> it, (_, uid) -> uids.add(uid));
        if (found > 0) {
            mail.store(
                    mailbox.get(), UidSet.copyOf(uids), new FlagChange.Add(Flags.of(Flag.DELETED)));
            mail.expunge(mailbox.get(), UidSet.copyOf(uids));
        }
        return found;
    }

    /** Empty if the owner has deleted or renamed the mailbox. */
    private Optional<MailboxSnapshot> open(String folder) {
        return Optionals.unless(
                MailError.NO_SUCH_MAILBOX, () -> mail.open(folders.mailbox(folder)));
    }

    /** Pairs wanted items with messages of the same content. Each message is used once. */
    private <T> long find(
            MailboxSnapshot mailbox,
            Collection<T> wanted,
            Function<T, String> digest,
            BiConsumer<T, Uid> consumer) {
        Map<String, Deque<T>> byDigest = new HashMap<>();
        for (T each : wanted) {
            byDigest.computeIfAbsent(digest.apply(each), _ -> new ArrayDeque<>()).add(each);
        }
        long[] found = new long[1];
        mail.digests(
                mailbox,
                (row, sha256) -> {
                    Deque<T> same = byDigest.get(sha256);
                    if (same != null && !same.isEmpty()) {
                        found[0]++;
                        consumer.accept(same.remove(), row.uid());
                    }
                });
        return found[0];
    }

    private static void put(Map<FlagChange, List<Uid>> uidsByChange, FlagChange change, Uid uid) {
        if (!change.flags().isEmpty()) {
            uidsByChange.computeIfAbsent(change, _ -> new ArrayList<>()).add(uid);
        }
    }
}
