package io.culver.node.feature.transfer.follow;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.FollowingMark;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpWindow;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccessControlList;
import io.culver.model.AnnotationName;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import io.culver.node.feature.transfer.follow.SourceAccount.Folder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the state of an account from its source, and from the mailboxes that runs have made. */
final class AccountCopy {
    /** The source may have given out mod-sequences that no folder shows any more. */
    private static final long MOD_SEQ_MARGIN = 1_000;

    private static final String SCRIPTS = "/private/vendor/culver/sieve/";

    private final SourceAccount source;
    private final AccountState before;
    private final Instant now;
    private final Map<MailboxName, Folder> folders = new HashMap<>();

    /** With their messages and numbers; uses and rights are those of the source. */
    private final Map<MailboxName, MailboxState> mailboxes = new HashMap<>();

    private long nextMailbox;

    AccountCopy(SourceAccount source, AccountState before, Instant now) {
        this.source = source;
        this.before = before;
        this.now = now;
        this.nextMailbox = before.counters().nextMailbox();
        source.folders().forEach(it -> folders.put(it.name(), it));
        before.mailboxes().forEach(it -> mailboxes.put(it.name(), it));
    }

    /** Whether the folder must be listed. */
    boolean differs(Folder folder) {
        return before.mailbox(folder.name()).filter(folder::isEqualTo).isEmpty();
    }

    /** See {@link FolderCopy}. */
    List<MailboxState> candidates(Folder folder) {
        List<MailboxState> all =
                mailboxes.values().stream()
                        .filter(it -> it.uidValidity().equals(folder.validity()))
                        .toList();
        return all.stream()
                .filter(it -> it.name().equals(folder.name()))
                .findFirst()
                .map(List::of)
                .orElseGet(() -> all.stream().filter(this::isGone).toList());
    }

    private boolean isGone(MailboxState mailbox) {
        Folder folder = folders.get(mailbox.name());
        return folder == null || !folder.validity().equals(mailbox.uidValidity());
    }

    /** Takes the mailbox of a folder, in place of what earlier runs made of it. */
    @CanIgnoreReturnValue
    MailboxState put(FolderCopy copy, boolean isIncomplete) {
        copy.earlier().ifPresent(it -> mailboxes.remove(it.name(), it));
        MailboxName name = copy.folder().name();
        MailboxState replaced = mailboxes.get(name);
        MailboxState mailbox =
                copy.mailbox(
                        replaced == null ? new MailboxId(nextMailbox++) : replaced.id(),
                        isIncomplete);
        mailboxes.put(name, mailbox);
        return mailbox;
    }

    /** Returns to what an earlier run made of a folder. */
    void discard(FolderCopy copy) {
        mailboxes.remove(copy.folder().name());
        copy.earlier()
                .or(() -> before.mailbox(copy.folder().name()))
                .ifPresent(it -> mailboxes.put(it.name(), it));
    }

    /** Removes the mailboxes whose folders the source no longer has, and returns them. */
    List<MailboxState> removeGone() {
        Set<MailboxName> parents = new HashSet<>(Set.of(MailboxName.INBOX));
        folders.keySet().forEach(it -> parents.addAll(parentsOf(it)));
        List<MailboxState> gone =
                mailboxes.values().stream()
                        .filter(it -> !folders.containsKey(it.name()))
                        .filter(it -> it.messages().count() > 0 || !parents.contains(it.name()))
                        .toList();
        gone.forEach(it -> mailboxes.remove(it.name()));
        return gone;
    }

    private static List<MailboxName> parentsOf(MailboxName name) {
        return Stream.iterate(
                        name.parent(), Optional::isPresent, it -> it.flatMap(MailboxName::parent))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * The state with all that was put so far. Fails with {@code LIMIT}.
     *
     * @param last the sequence number that is stored now
     */
    AccountState state(ModSeq last, long nextEmail) {
        addParents();
        List<MailboxState> all = mailboxes.values().stream().map(this::withUseAndRights).toList();
        if (all.size() > MailboxLimits.MAILBOXES) {
            throw MailboxLimit.MAILBOXES.refusal();
        }
        long highest = all.stream().mapToLong(it -> it.highestModSeq().value()).max().orElse(0);
        var counters =
                new AccountState.Counters(
                        new ModSeq(Math.max(last.value(), highest + MOD_SEQ_MARGIN)),
                        nextMailbox,
                        nextEmail,
                        lastValidity(),
                        before.lives());
        Map<QuotaResource, QuotaSetting> quota = new HashMap<>(before.quotaSettings());
        quota.putAll(source.quota());
        quota.values().removeIf(it -> it instanceof QuotaSetting.Standard);
        return AccountState.of(
                counters, all, source.subscriptions(), quota, annotations(), OpWindow.EMPTY);
    }

    private long lastValidity() {
        return Math.max(
                before.counters().lastUidValidity(),
                mailboxes.values().stream()
                        .mapToLong(it -> it.uidValidity().value())
                        .max()
                        .orElse(0));
    }

    /** Culver has a mailbox for each level, where other servers may have only a name. */
    private void addParents() {
        Set<MailboxName> needed = new TreeSet<>(Set.of(MailboxName.INBOX));
        mailboxes.keySet().forEach(it -> needed.addAll(parentsOf(it)));
        needed.removeAll(mailboxes.keySet());
        for (MailboxName name : needed) {
            var validity =
                    new UidValidity(Math.clamp(lastValidity() + 1, now.getEpochSecond(), Uid.MAX));
            var empty =
                    new Folder(
                            name,
                            validity,
                            Optional.empty(),
                            ModSeq.ZERO,
                            0,
                            Optional.empty(),
                            AccessControlList.NONE);
            put(new FolderCopy(empty, List.of(), List.of(), now), false);
        }
    }

    private MailboxState withUseAndRights(MailboxState it) {
        Optional<Folder> folder = Optional.ofNullable(folders.get(it.name()));
        return changed(
                it,
                folder.flatMap(Folder::use),
                it.annotations(),
                folder.map(Folder::acl).orElse(AccessControlList.NONE));
    }

    private static MailboxState changed(
            MailboxState it,
            Optional<SpecialUse> use,
            Annotations annotations,
            AccessControlList acl) {
        return new MailboxState(
                it.id(),
                it.name(),
                it.uidValidity(),
                it.uidNext(),
                it.highestModSeq(),
                it.keywords(),
                use,
                annotations,
                acl,
                Optional.empty(),
                it.messages());
    }

    private Annotations annotations() {
        Map<AnnotationName, Optional<Octets>> changes = new HashMap<>();
        before.annotations().values().keySet().stream()
                .filter(it -> source.hasScripts() && it.value().startsWith(SCRIPTS))
                .forEach(it -> changes.put(it, Optional.empty()));
        changes.putAll(source.annotations());
        Annotations all = FollowingMark.set(before.annotations().with(changes), true);
        if (all.octets() > MailboxLimits.ALL_ANNOTATIONS_OCTETS) {
            throw MailboxLimit.ANNOTATIONS.refusal();
        }
        return all;
    }

    /** A stored state as its users get it: without the marks of runs. */
    static AccountState opened(AccountState state) {
        return AccountState.of(
                state.counters(),
                state.mailboxes().stream()
                        .map(it -> changed(it, it.use(), Annotations.NONE, it.acl()))
                        .toList(),
                state.subscriptions(),
                state.quotaSettings(),
                FollowingMark.set(state.annotations(), false),
                OpWindow.EMPTY);
    }

    /** How a state differs from the one before the run, apart from its messages. */
    List<String> differences(AccountState state) {
        List<String> all = new ArrayList<>();
        for (MailboxState mailbox : state.mailboxes()) {
            Optional<MailboxState> old = before.mailbox(mailbox.name());
            if (old.isEmpty()) {
                all.add(mailbox.name() + ": is new");
            } else {
                differences(old.get(), mailbox)
                        .forEach(what -> all.add(mailbox.name() + ": " + what + " has changed"));
            }
        }
        before.mailboxes().stream()
                .filter(it -> state.mailbox(it.name()).isEmpty())
                .forEach(it -> all.add(it.name() + ": is gone"));
        Collections.sort(all);
        unlessEqual("subscriptions", before.subscriptions(), state.subscriptions())
                .or(() ->
                        unlessEqual("quota limits", before.quotaSettings(), state.quotaSettings()))
                .or(() ->
                        unlessEqual(
                                "scripts or the forms of names",
                                before.annotations(),
                                state.annotations()))
                .ifPresent(what -> all.add("the " + what + " have changed"));
        return all;
    }

    private static Stream<String> differences(MailboxState old, MailboxState now) {
        return Stream.of(
                        unlessEqual("UIDVALIDITY", old.uidValidity(), now.uidValidity()),
                        unlessEqual("UIDNEXT", old.uidNext(), now.uidNext()),
                        unlessEqual("HIGHESTMODSEQ", old.highestModSeq(), now.highestModSeq()),
                        unlessEqual("the special use", old.use(), now.use()),
                        unlessEqual("the list of rights", old.acl(), now.acl()),
                        unlessEqual("what is left out", old.annotations(), now.annotations()))
                .flatMap(Optional::stream);
    }

    private static Optional<String> unlessEqual(String name, Object one, Object other) {
        return one.equals(other) ? Optional.empty() : Optional.of(name);
    }
}
