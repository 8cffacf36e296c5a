package io.culver.node.feature.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.node.feature.past.timeline.MissingMail;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.Timelines;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.function.Executable;

/** An account with INBOX and Trash that several devices change, a second apart. */
final class PastRig {
    static final AccountId ACCOUNT = OwnerRig.ACCOUNT;
    static final RecoveryRun PREVIEW = new RecoveryRun(true, (_, _) -> {});

    final ManualClock clock = new ManualClock();
    final OwnerRig rig = new OwnerRig(5).with(clock);
    final AccountOwners node = rig.node(DataSize.ofMebibytes(256));
    final RestoreMail restore = restoring(rig, node);
    final Groups groups = new Groups(rig.store().accounts());
    final Timelines timelines = timelines(node);
    final MissingMail missing = new MissingMail(timelines);
    final Device phone = new Device(login("phone"));
    final Device laptop = new Device(login("laptop"));

    /** Culver itself. */
    final Device nobody = new Device(Origin.UNKNOWN);

    PastRig() {
        nobody.create("INBOX");
        nobody.execute(new Request.CreateMailbox(name("Trash"), Optional.of(SpecialUse.TRASH)));
    }

    static Origin login(String program) {
        return new Origin.Login(
                program, Instant.EPOCH, "password", new Origin.Client(program, Optional.empty()));
    }

    static MailboxName name(String name) {
        return new MailboxName(name);
    }

    Timelines timelines(AccountOwners on) {
        return new Timelines(
                on,
                new AclIdentifiers(rig.store().accounts(), Runnable::run),
                rig.store().messages(),
                restoring(rig, on));
    }

    AccountOwner owner() {
        return node.owner(ACCOUNT);
    }

    MailboxState mailbox(String name) {
        return owner().current().requireMailbox(name(name));
    }

    /** Creates the mailbox if necessary. Messages are numbered from 1 on, by their email ids. */
    void fill(String name, int count) {
        if (owner().current().mailbox(name(name)).isEmpty()) {
            nobody.create(name);
        }
        for (int left = count; left > 0; left -= 1000) {
            rig.append(owner(), name, Math.min(left, 1000));
        }
        clock.advance(Duration.ofSeconds(1));
    }

    /** Such as {@code A: 1 2[\Seen]; B:}. Leaves out INBOX and Trash while they are empty. */
    String view() {
        return owner().current().mailboxes().stream()
                .filter(it ->
                        it.messages().count() > 0 || !(it.name().isInbox() || it.use().isPresent()))
                .sorted(Comparator.comparing(MailboxState::name))
                .map(it -> it.name() + ":" + view(it))
                .collect(Collectors.joining("; "));
    }

    private static String view(MailboxState mailbox) {
        return NewMessage.all(mailbox.messages()).stream()
                .map(it ->
                        " "
                                + it.email().value()
                                + (it.flags().isEmpty() ? "" : it.flags().toString()))
                .sorted(
                        Comparator.comparingInt(String::length)
                                .thenComparing(Comparator.naturalOrder()))
                .collect(Collectors.joining());
    }

    /** All changes, for the message of a failure. */
    String history() {
        var lines = new StringBuilder();
        var all =
                new AccountHistory.ChangeFilter(
                        Optional.empty(), Optional.empty(), Optional.empty());
        new AccountHistory(node, groups)
                .page(ACCOUNT, all, Optional.empty(), Integer.MAX_VALUE)
                .forEach(it -> {
                    String by =
                            it.author().origin() instanceof Origin.Login login
                                    ? login.session()
                                    : "-";
                    lines.append(
                            "%s %s %s %s%n".formatted(by, it.kind(), it.mailboxes(), it.detail()));
                });
        return lines.toString();
    }

    /** A run that is interrupted before the batch with this number. */
    static RecoveryRun interruptedAt(int batch) {
        var batches = new AtomicInteger();
        return new RecoveryRun(
                false,
                (_, _) -> {
                    if (batches.incrementAndGet() == batch) {
                        throw new MailException(MailError.UNAVAILABLE, "interrupted");
                    }
                });
    }

    /** A run that has planned, and then lets something else happen before its first batch. */
    static RecoveryRun overtakenBy(Runnable other) {
        var isFirst = new AtomicBoolean(true);
        return new RecoveryRun(
                false,
                (_, _) -> {
                    if (isFirst.getAndSet(false)) {
                        other.run();
                    }
                });
    }

    static MailException assertRefused(MailError error, Executable step) {
        MailException refusal = assertThrows(MailException.class, step);
        assertEquals(error, refusal.error());
        return refusal;
    }

    /** Changes messages by their numbers; all of a mailbox if none are given. */
    final class Device {
        private final Origin origin;

        Device(Origin origin) {
            this.origin = origin;
        }

        void execute(Request request) {
            CallOrigin.during(origin, () -> owner().execute(rig.newOp(), request));
            clock.advance(Duration.ofSeconds(1));
        }

        private UidSet uids(String mailbox, long... emails) {
            UidSet.Builder uids = UidSet.builder();
            mailbox(mailbox).messages().all().stream()
                    .flatMap(SelectedRows::stream)
                    .filter(it ->
                            emails.length == 0
                                    || LongStream.of(emails)
                                            .anyMatch(id -> id == it.email().value()))
                    .forEach(it -> uids.add(it.uid()));
            return uids.build();
        }

        void create(String name) {
            execute(new Request.CreateMailbox(name(name), Optional.empty()));
        }

        void rename(String from, String to) {
            execute(new Request.RenameMailbox(name(from), name(to)));
        }

        void delete(String name) {
            execute(new Request.DeleteMailbox(name(name)));
        }

        void append(String mailbox, Flag... flags) {
            NewMessage message =
                    OwnerRig.message(owner().newEmailIds(1)).withFlags(Flags.of(flags));
            execute(new Request.AppendMessages(name(mailbox), List.of(message)));
        }

        void move(String from, String to, long... emails) {
            execute(new Request.MoveMessages(mailbox(from).id(), uids(from, emails), name(to)));
        }

        void copy(String from, String to, long... emails) {
            execute(new Request.CopyMessages(mailbox(from).id(), uids(from, emails), name(to)));
        }

        /** Adds {@code +flag}, or removes {@code -flag}. */
        void flag(String mailbox, String change, long... emails) {
            Flags flags = Flags.of(Flag.of(change.substring(1)));
            FlagChange it =
                    change.startsWith("+")
                            ? new FlagChange.Add(flags)
                            : new FlagChange.Remove(flags);
            execute(new Request.StoreFlags(mailbox(mailbox).id(), uids(mailbox, emails), it));
        }

        /** Only the messages that have \Deleted. */
        void expungeMarked(String mailbox) {
            execute(new Request.Expunge(mailbox(mailbox).id(), uids(mailbox)));
        }

        void expunge(String mailbox, long... emails) {
            flag(mailbox, "+\\Deleted", emails);
            execute(new Request.Expunge(mailbox(mailbox).id(), uids(mailbox, emails)));
        }

        /** As programs do that lack MOVE. */
        void copyAndExpunge(String from, String to, long... emails) {
            copy(from, to, emails);
            expunge(from, emails);
        }
    }

    static RestoreMail restoring(OwnerRig rig, AccountOwners node) {
        // The rig's messages have no contents.
        RestoreMail.Duplicates onlyIds =
                (account, all) ->
                        all.stream()
                                .collect(
                                        Collectors.toMap(
                                                NewMessage::email,
                                                _ -> node.owner(account).newEmailIds(1)));
        return new RestoreMail(
                node,
                rig.store().messages(),
                onlyIds,
                new NewMailNotices((_, _) -> {}, Runnable::run),
                rig.random());
    }

    static Recovered bringBack(MissingMail missing, MissingMail.Choice choice, RecoveryRun run) {
        Reading reading = missing.timelines().of(ACCOUNT);
        return missing.bringBack(missing.chosen(reading, reading.own(), choice), choice, run);
    }
}
