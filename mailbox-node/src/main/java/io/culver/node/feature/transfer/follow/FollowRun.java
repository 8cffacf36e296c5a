package io.culver.node.feature.transfer.follow;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.WholeState;
import io.culver.mailbox.store.Head;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import io.culver.model.time.Clocks;
import io.culver.node.feature.transfer.follow.SourceAccount.Folder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One run: stores the account as its source lists it, or compares the two and opens it. The last
 * stored state holds whenever the run ends. For a single caller.
 */
public final class FollowRun {
    /** How much of a run is lost at most if it is killed. */
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(30);

    private final FollowedAccounts services;
    private final DirectoryEntry entry;
    private final SourceAccount source;
    private final boolean opens;
    private final WholeState whole;
    private final AccountCopy account;
    private final Uidls uidls;
    private final List<String> problems = new ArrayList<>();
    private WholeState.Stored stored;
    private FolderCopy.Counts counts;
    private Instant saved;

    /** The email ids from here to the stored state's next one are reserved for this run. */
    private long nextEmail;

    /** Null between folders. */
    private @Nullable FolderContents current;

    FollowRun(
            FollowedAccounts services,
            DirectoryEntry entry,
            WholeState.Stored stored,
            SourceAccount source,
            boolean opens) {
        this.services = services;
        this.entry = entry;
        this.stored = stored;
        this.source = source;
        this.opens = opens;
        whole = services.owners().wholeState(entry.account());
        saved = Clocks.monotonic(services.clock()).instant();
        account = new AccountCopy(source, stored.state(), services.clock().instant());
        nextEmail = stored.state().nextEmail().value();
        uidls = services.uidls().read(entry.account());
        long unchanged =
                source.folders().stream()
                        .filter(it -> !account.differs(it))
                        .mapToLong(Folder::messages)
                        .sum();
        counts = new FolderCopy.Counts(0, 0, unchanged, 0, 0);
    }

    /**
     * The outcome of a run.
     *
     * @param problems what could not be taken over; if the run was to open the account, also what
     *     differs
     * @param opened the account, if it is open now
     */
    public record Result(
            long added,
            long octets,
            long known,
            long changed,
            long removed,
            List<String> problems,
            Optional<AccountState> opened) {}

    /** The positions of the folders that must be listed. */
    public List<Integer> differingFolders() {
        return IntStream.range(0, source.folders().size())
                .filter(it -> account.differs(source.folders().get(it)))
                .boxed()
                .toList();
    }

    /** What was stored for POP3 before the run. */
    public Uidls uidls() {
        return uidls;
    }

    /** Begins a folder, and returns the messages whose contents are needed. */
    public UidSet list(int position, List<SourceAccount.Listed> messages) {
        if (current != null || position < 0 || position >= source.folders().size()) {
            throw new MailException(MailError.INVALID, "This listing was not expected");
        }
        Folder folder = source.folders().get(position);
        var copy =
                new FolderCopy(
                        folder, messages, account.candidates(folder), services.clock().instant());
        UidSet missing = opens ? UidSet.EMPTY : copy.missing();
        if (nextEmail + missing.size() > stored.state().nextEmail().value()) {
            long later =
                    source.folders().stream()
                            .skip(position + 1L)
                            .filter(account::differs)
                            .mapToLong(Folder::messages)
                            .sum();
            save(nextEmail + missing.size() + Math.min(later, Integer.MAX_VALUE));
        }
        current =
                new FolderContents(
                        services, entry.account(), copy, nextEmail, nextEmail + missing.size());
        return missing.union(copy.doubtful());
    }

    /** Begins a wanted message. */
    public void start(Uid uid, DataSize size) {
        FolderContents folder = current();
        if (!opens
                && Clocks.monotonic(services.clock())
                        .instant()
                        .isAfter(saved.plus(SAVE_INTERVAL))) {
            folder.finish();
            account.put(folder.copy(), true);
            save(stored.state().nextEmail().value());
        }
        folder.start(uid, size);
    }

    /** Writes the next octets of that message. */
    public void write(ByteBuffer octets) {
        current().write(octets);
    }

    private FolderContents current() {
        if (current == null) {
            throw new MailException(MailError.INVALID, "No folder was listed");
        }
        return current;
    }

    /**
     * Ends a folder.
     *
     * @param isDiscarded whether it stays as it was before the run
     * @param isIncomplete whether the caller has left something out
     */
    public void endFolder(boolean isDiscarded, boolean isIncomplete) {
        FolderContents folder = current();
        folder.finish();
        current = null;
        nextEmail = folder.nextEmail();
        FolderCopy copy = folder.copy();
        MailboxName name = copy.folder().name();
        if (!folder.different().isEmpty()) {
            problems.add(
                    "%s: UID %s is another message than in an earlier run"
                            .formatted(name, folder.different().getFirst().value()));
        }
        if (isDiscarded || !folder.different().isEmpty()) {
            account.discard(copy);
            return;
        }
        if (copy.hasTooManyKeywords()) {
            problems.add(
                    "%s: keywords after the first %s are left out"
                            .formatted(name, MailboxLimits.KEYWORDS));
        }
        account.put(copy, isIncomplete);
        FolderCopy.Counts found = copy.counts();
        counts = counts.plus(found);
        if (opens && copy.missing().size() + found.changed() + found.removed() > 0) {
            problems.add(
                    "%s: %s messages are not here, %s have changed, %s are gone"
                            .formatted(
                                    name, copy.missing().size(), found.changed(), found.removed()));
        }
    }

    private void save(long reservedUntil) {
        AccountState next = account.state(stored.state().seq(), reservedUntil);
        stored =
                services.domains()
                        .changeQuota(
                                entry,
                                source.quota(),
                                () -> whole.replace(stored, next, Head.Status.FOLLOWING));
        saved = Clocks.monotonic(services.clock()).instant();
    }

    /**
     * Ends the run.
     *
     * @param isIncomplete whether the caller has left something out
     * @param isInterrupted whether it has given up; renamed folders may then not be recognized yet
     * @param ofPop3 absent if they stay
     */
    public Result end(boolean isIncomplete, boolean isInterrupted, Optional<Uidls> ofPop3) {
        if (current != null) {
            throw new MailException(MailError.INVALID, "The last folder has not ended");
        }
        if (!isInterrupted) {
            long removed =
                    account.removeGone().stream().mapToLong(it -> it.messages().count()).sum();
            counts = counts.plus(new FolderCopy.Counts(0, 0, 0, 0, removed));
        }
        AccountState state = account.state(stored.state().seq(), nextEmail);
        List<String> differences = account.differences(state);
        Uidls next = ofPop3.map(it -> within(state, it)).orElse(uidls);
        Optional<AccountState> opened = Optional.empty();
        if (opens) {
            problems.addAll(differences);
            if (!next.equals(uidls)) {
                problems.add("the UIDLs of POP3 have changed");
            }
            if (problems.isEmpty() && !isIncomplete && !isInterrupted) {
                opened = Optional.of(services.open(entry, stored));
            }
        } else {
            store(
                    !differences.isEmpty()
                            || counts.added() + counts.changed() + counts.removed() > 0,
                    next);
        }
        return new Result(
                counts.added(),
                counts.octets(),
                counts.known(),
                counts.changed(),
                counts.removed(),
                List.copyOf(problems),
                opened);
    }

    private static Uidls within(AccountState state, Uidls listed) {
        UidSet present = state.requireMailbox(MailboxName.INBOX).messages().uids();
        Map<Uid, String> kept = new HashMap<>(listed.kept());
        kept.keySet().removeIf(uid -> !present.contains(uid));
        return new Uidls(List.of(), kept, listed.format());
    }

    /** Email ids that this run has not used are free again: nobody else could reserve after it. */
    private void store(boolean hasChanged, Uidls next) {
        if (hasChanged
                || !stored.head().isFollowing()
                || nextEmail != stored.state().nextEmail().value()
                || !next.equals(uidls)) {
            save(nextEmail);
            services.uidls().replace(entry.account(), uidls, next);
            whole.deleteOtherContents(stored);
        }
    }

    /** Ends the run after a failure. */
    public void abort() {
        if (current != null) {
            current.discard();
        }
    }
}
