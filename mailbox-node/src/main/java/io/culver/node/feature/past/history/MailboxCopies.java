package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.PastSeen;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.AccessControlList;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores past mailboxes into new ones below a folder, one after the other. A new mailbox that has
 * just the first messages of its past one is left from an interrupted run, and is completed.
 */
final class MailboxCopies {
    private final AccountState now;
    private final MessageRestorer restorer;
    private final SeparateEmails emails;
    private final List<Copy> copies = new ArrayList<>();

    /**
     * A mailbox to restore.
     *
     * @param present how many of its messages an earlier run has restored
     */
    private record Copy(MailboxState past, MailboxName name, long present) {
        Stream<NewMessage> rest() {
            Messages messages = PastSeen.of(past).map(PastSeen::usual).orElse(past.messages());
            return NewMessage.stream(messages.all()).skip(present);
        }

        long count() {
            return past.messages().count();
        }
    }

    /** Fails with {@code ALREADY_EXISTS} if another mailbox has a new name, or all is restored. */
    MailboxCopies(
            List<MailboxState> sources,
            MailboxName into,
            MessageRestorer restorer,
            RestoreMail.Duplicates duplicates) {
        this.restorer = restorer;
        now = restorer.owner().current();
        var byTarget =
                sources.stream().collect(Collectors.toMap(it -> below(into, it.name()), it -> it));
        emails = new SeparateEmails(restorer.owner(), duplicates, into, byTarget);
        for (MailboxState past : sources) {
            MailboxName name = below(into, past.name());
            Optional<MailboxState> existing = now.mailbox(name);
            if (existing.filter(it -> !emails.adopt(now, it, past)).isPresent()) {
                throw exists(name);
            }
            copies.add(new Copy(past, name, existing.map(it -> it.messages().count()).orElse(0L)));
        }
        if (copies.stream().allMatch(this::isWhole)) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "Mailbox "
                            + copies.getFirst().name()
                            + " already exists, and nothing is left to restore");
        }
    }

    private static MailboxName below(MailboxName into, MailboxName name) {
        try {
            return new MailboxName(into.value() + MailboxName.SEPARATOR + name.value());
        } catch (IllegalArgumentException _) {
            throw MailboxLimit.MAILBOX_NAME.refusal();
        }
    }

    private static MailException exists(MailboxName name) {
        return new MailException(
                MailError.ALREADY_EXISTS,
                "Mailbox " + name + " already exists: choose another folder");
    }

    private boolean isWhole(Copy copy) {
        return copy.present() == copy.count()
                && now.mailbox(copy.name())
                        .filter(it -> it.ownSeen().isPresent() || copy.past().ownSeen().isEmpty())
                        .isPresent();
    }

    /**
     * What {@link #restore} will do. Fails as {@link QuotaRoom#check} and {@link NewReaders#check}.
     */
    Recovered check() {
        QuotaRoom room = new QuotaRoom(now);
        List<Recovered.Mailbox> mailboxes = new ArrayList<>();
        for (Copy it : copies) {
            room.addMailbox(it.name());
            mailboxes.add(result(it, room.add(it.rest())));
        }
        var shortages = room.check(restorer.owner().quota().limits(), restorer.run());
        var examples = copies.stream().flatMap(Copy::rest).limit(PastLimits.EXAMPLES).toList();
        List<NewReaders.Reader> readers = copies.stream().flatMap(this::newReaders).toList();
        restorer.run().admit(readers);
        return new Recovered(mailboxes, 0, shortages, examples).with(readers);
    }

    private Stream<NewReaders.Reader> newReaders(Copy copy) {
        if (copy.present() == copy.count()) {
            return Stream.of();
        }
        var former = new FormerReaders();
        former.add(copy.name(), copy.past().acl(), restorer.since());
        AccessControlList coming = FormerReaders.listOf(copy.name(), now::mailbox);
        return former.missingIn(copy.name(), coming, restorer.run().readers()).stream();
    }

    Recovered restore() {
        restorer.expect(copies.stream().mapToLong(it -> it.count() - it.present()).sum());
        return new Recovered(
                copies.stream().map(it -> result(it, isWhole(it) ? 0 : restore(it))).toList(), 0);
    }

    private long restore(Copy copy) {
        restorer.create(copy.name(), Optional.empty());
        restorer.execute(PastSeen.setting(copy.name(), false)); // it may be inherited
        UidSet own = restorer.fill(copy.name(), copy.rest(), now.seq(), emails);
        AccountState filled = restorer.owner().cached();
        filled.mailbox(copy.name()).ifPresent(it -> emails.adopt(filled, it, copy.past()));
        PastSeen.of(copy.past())
                .ifPresent(seen -> {
                    UidSet all =
                            own.size() == copy.count()
                                    ? own
                                    : restorer.owner()
                                            .current()
                                            .requireMailbox(copy.name())
                                            .messages()
                                            .uids();
                    if (all.size() == copy.count()) { // else it is unknown which message is which
                        restorer.restoreSeen(copy.name(), seen, all);
                    }
                });
        return own.size();
    }

    private Recovered.Mailbox result(Copy copy, long restored) {
        boolean isCreated = now.mailbox(copy.name()).isEmpty();
        return new Recovered.Mailbox(copy.name(), isCreated, Optional.empty(), restored, 0, 0, 0);
    }
}
