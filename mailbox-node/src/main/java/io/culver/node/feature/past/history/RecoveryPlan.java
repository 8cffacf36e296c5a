package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The changes that put mail back in its place, planned on one state of the account. Mailboxes are
 * renamed first; all other calls use the names that they have afterwards.
 */
public final class RecoveryPlan {
    private final FormerReaders readers = new FormerReaders();
    private final AccountState now;
    private final Map<MailboxName, MailboxState> byName = new HashMap<>();
    private final Map<MailboxId, MailboxName> names = new HashMap<>();
    private final List<Rename> renames = new ArrayList<>();
    private final SortedMap<MailboxName, Target> targets = new TreeMap<>();
    private long kept;
    private Request.RestoreMessages.Scope scope = Request.RestoreMessages.Scope.MAILBOX;

    record Rename(MailboxId mailbox, MailboxName from, MailboxName to) {}

    /** Flags that change in a mailbox, before its messages are moved. */
    record Marking(MailboxId mailbox, FlagChange change) {}

    /** What is to happen in one mailbox. */
    static final class Target {
        final Map<Marking, UidSet.Builder> flags = new LinkedHashMap<>();
        final Map<MailboxId, UidSet.Builder> moves = new LinkedHashMap<>();
        final List<Supplier<Stream<NewMessage>>> restores = new ArrayList<>();
        final UidSet.Builder removals = UidSet.builder();
        final UidSet.Builder deletions = UidSet.builder();

        /** The deleted mailbox that it replaces, if it is created. */
        Optional<MailboxState> past = Optional.empty();
    }

    public RecoveryPlan(AccountState now) {
        this.now = now;
        for (MailboxState it : now.mailboxes()) {
            byName.put(it.name(), it);
            names.put(it.id(), it.name());
        }
    }

    /** The name that an existing mailbox will have. */
    public Optional<MailboxName> nameOf(MailboxId mailbox) {
        return Optional.ofNullable(names.get(mailbox));
    }

    /** The existing mailbox that will have this name. */
    public Optional<MailboxState> named(MailboxName name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Renames a mailbox with all below it. Returns false if that is not possible. */
    public boolean rename(MailboxId mailbox, MailboxName to) {
        MailboxName from = names.get(mailbox);
        boolean isTaken = byName.keySet().stream().anyMatch(it -> it.equals(to) || it.isBelow(to));
        if (from == null || from.isInbox() || isTaken || to.isBelow(from)) {
            return false;
        }
        Map<MailboxName, MailboxName> changed = new HashMap<>();
        try {
            byName.keySet().stream()
                    .filter(it -> it.equals(from) || it.isBelow(from))
                    .forEach(it -> changed.put(it, it.rebase(from, to)));
        } catch (IllegalArgumentException tooLong) {
            return false;
        }
        changed.forEach((before, after) -> {
            MailboxState it = Objects.requireNonNull(byName.remove(before));
            byName.put(after, it);
            names.put(it.id(), after);
        });
        renames.add(new Rename(mailbox, from, to));
        return true;
    }

    /** Creates a deleted mailbox again, unless one has this name. */
    public void recreate(MailboxState past, MailboxName name) {
        if (named(name).isEmpty()) {
            target(name).past = Optional.of(past);
        }
    }

    /** Gives an existing message these flags, and moves it unless it is in that mailbox. */
    public void put(MailboxId mailbox, MessageRow message, Flags flags, MailboxName home) {
        mark(home, mailbox, message.uid(), new FlagChange.Add(flags.minus(message.flags())));
        mark(home, mailbox, message.uid(), new FlagChange.Remove(message.flags().minus(flags)));
        if (!home.equals(names.get(mailbox))) {
            target(home).moves.computeIfAbsent(mailbox, _ -> UidSet.builder()).add(message.uid());
        }
    }

    private void mark(MailboxName home, MailboxId mailbox, Uid uid, FlagChange change) {
        if (!change.flags().isEmpty()) {
            target(home)
                    .flags
                    .computeIfAbsent(new Marking(mailbox, change), _ -> UidSet.builder())
                    .add(uid);
        }
    }

    /**
     * Appends deleted messages without \Deleted, which would expunge them again.
     *
     * @param messages is called twice, so that they need not all be in memory
     */
    public void restore(MailboxName mailbox, Supplier<Stream<NewMessage>> messages) {
        target(mailbox)
                .restores
                .add(() -> messages.get().map(it -> it.withFlags(undeleted(it.flags()))));
    }

    public static Flags undeleted(Flags flags) {
        return flags.contains(Flag.DELETED) ? flags.minus(Flags.of(Flag.DELETED)) : flags;
    }

    /** Expunges a message at the end, if the account has another copy then. */
    public void removeCopy(MailboxId mailbox, Uid uid) {
        target(nameOf(mailbox).orElseThrow()).removals.add(uid);
    }

    /** Expunges a message that was restored. */
    public void remove(MailboxId mailbox, Uid uid) {
        target(nameOf(mailbox).orElseThrow()).deletions.add(uid);
    }

    /** Counts messages or mailboxes that stay as others have left them. */
    public void keep(long count) {
        kept += count;
    }

    /**
     * Skips the messages that somebody else restores meanwhile to any mailbox, not just to theirs.
     * Only for a plan that returns no content to two mailboxes.
     */
    public void restoreOnceInAccount() {
        scope = Request.RestoreMessages.Scope.ACCOUNT;
    }

    Request.RestoreMessages.Scope scope() {
        return scope;
    }

    Target target(MailboxName name) {
        return targets.computeIfAbsent(name, _ -> new Target());
    }

    AccountState now() {
        return now;
    }

    List<Rename> renames() {
        return renames;
    }

    /** Also those that are only renamed. */
    SortedMap<MailboxName, Target> targets() {
        byName.forEach((name, mailbox) -> {
            if (!name.equals(mailbox.name())) {
                var _ = target(name);
            }
        });
        return targets;
    }

    long kept() {
        return kept;
    }

    public FormerReaders readers() {
        return readers;
    }
}
