package io.culver.node.site.rescue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a former primary has done to an account after the state from which this site went on. A pure
 * function.
 */
record LostWork(AccountState fork, AccountState former) {
    /** A message with its place. */
    record Placed(MailboxState mailbox, Uid uid, NewMessage message) {}

    /** The messages of one state that the other does not have under the same UID. */
    static List<Placed> onlyIn(AccountState one, AccountState other) {
        List<Placed> only = new ArrayList<>();
        for (MailboxState mailbox : one.mailboxes()) {
            Map<Uid, EmailId> known = new HashMap<>();
            other.mailbox(mailbox.id()).stream()
                    .flatMap(LostWork::all)
                    .forEach(it -> known.put(it.uid, it.message.email()));
            all(mailbox)
                    .filter(it -> !it.message.email().equals(known.get(it.uid)))
                    .forEach(only::add);
        }
        return only;
    }

    private static Stream<Placed> all(MailboxState mailbox) {
        return mailbox.messages().segments().stream()
                .flatMap(it ->
                        IntStream.range(0, it.count())
                                .mapToObj(row ->
                                        new Placed(mailbox, it.uid(row), NewMessage.of(it, row))));
    }

    /** New messages and copies. Those that were only moved are here, in their earlier place. */
    List<Placed> added() {
        Map<EmailId, Integer> moved = new HashMap<>();
        onlyIn(fork, former).forEach(it -> moved.merge(it.message.email(), 1, Integer::sum));
        return onlyIn(former, fork).stream()
                .filter(it -> moved.merge(it.message.email(), -1, Integer::sum) < 0)
                .toList();
    }

    /** The UIDs that programs may have seen vanish, and that exist now. */
    Map<MailboxId, UidSet> hidden(AccountState now) {
        Map<MailboxId, UidSet> hidden = new HashMap<>();
        for (MailboxState it : fork.mailboxes()) {
            UidSet gone =
                    former.mailbox(it.id())
                            .map(there -> it.messages().uids().minus(there.messages().uids()))
                            .orElse(UidSet.EMPTY);
            now.mailbox(it.id())
                    .map(here -> here.messages().uids().intersect(gone))
                    .filter(uids -> !uids.isEmpty())
                    .ifPresent(uids -> hidden.put(it.id(), uids));
        }
        return hidden;
    }

    /** Whether it has given UIDs or mod-sequences beyond those that were skipped. */
    boolean exceedsTheGap() {
        return (former.lives().equals(fork.lives())
                        && former.seq().value() - fork.seq().value() >= LifeLimits.NUMBERS)
                || fork.mailboxes().stream()
                        .anyMatch(it ->
                                former.mailbox(it.id())
                                        .filter(there ->
                                                there.uidNext().value()
                                                        > it.uidNext().value()
                                                                + NewLife.skippedUids(fork))
                                        .isPresent());
    }

    /** The kinds of changes that a rescue does not repeat. */
    List<String> others() {
        List<String> lost = new ArrayList<>();
        if (differ(MailboxState::acl)) {
            lost.add("rights on mailboxes");
        }
        if (!fork.list().equals(former.list())) {
            lost.add("mailboxes or subscriptions");
        }
        if (fork.mailboxes().stream()
                .anyMatch(it ->
                        former.mailbox(it.id())
                                .filter(there ->
                                        !there.messages()
                                                .select(it.messages().uids(), fork.seq())
                                                .isEmpty())
                                .isPresent())) {
            lost.add("flags");
        }
        if (!fork.annotations().values().equals(former.annotations().values())
                || differ(it -> it.annotations().values())) {
            lost.add("filters or annotations");
        }
        if (!fork.quotaSettings().equals(former.quotaSettings())) {
            lost.add("quota");
        }
        return lost;
    }

    private boolean differ(Function<MailboxState, Object> part) {
        return fork.mailboxes().stream()
                .anyMatch(it ->
                        former.mailbox(it.id())
                                .filter(there -> !part.apply(there).equals(part.apply(it)))
                                .isPresent());
    }
}
