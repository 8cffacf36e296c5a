package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Segment;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message that has come into a mailbox after the fork. Lists are in the order of their places.
 *
 * @param origin where it was at the fork, if it was moved
 */
record LostMessage(
        MailboxState mailbox, Uid uid, NewMessage message, Optional<LostMessage> origin) {
    EmailId email() {
        return message.email();
    }

    Mark.Place place() {
        return new Mark.Place(mailbox.id().value(), uid.value());
    }

    /** Whether this state has it in the same place. */
    boolean isIn(AccountState state) {
        return state.mailbox(mailbox.id()).stream()
                .flatMap(it -> NewMessage.stream(it.messages().select(UidSet.of(uid))))
                .anyMatch(it -> it.email().equals(email()));
    }

    static List<LostMessage> between(AccountState fork, AccountState later) {
        Map<EmailId, Deque<LostMessage>> left = new HashMap<>();
        onlyIn(fork, later)
                .forEach(it -> left.computeIfAbsent(it.email(), _ -> new ArrayDeque<>()).add(it));
        List<LostMessage> added = new ArrayList<>();
        for (LostMessage it : onlyIn(later, fork)) {
            Optional<LostMessage> origin =
                    Optional.ofNullable(left.get(it.email()))
                            .filter(places -> !places.isEmpty())
                            .map(Deque::removeFirst);
            added.add(new LostMessage(it.mailbox, it.uid, it.message, origin));
        }
        return added;
    }

    /** The messages of one state that the other does not have under the same UID. */
    static List<LostMessage> onlyIn(AccountState one, AccountState other) {
        List<LostMessage> only = new ArrayList<>();
        for (MailboxState mailbox : mailboxesOf(one)) {
            Map<Uid, EmailId> known = new HashMap<>();
            other.mailbox(mailbox.id()).stream()
                    .flatMap(it -> in(it, ModSeq.ZERO))
                    .forEach(it -> known.put(it.uid, it.email()));
            in(mailbox, ModSeq.ZERO)
                    .filter(it -> !it.email().equals(known.get(it.uid)))
                    .forEach(only::add);
        }
        return only;
    }

    static List<LostMessage> changedAfter(ModSeq seq, AccountState state) {
        return mailboxesOf(state).stream().flatMap(it -> in(it, seq)).toList();
    }

    static List<MailboxState> mailboxesOf(AccountState state) {
        return state.mailboxes().stream()
                .sorted(Comparator.comparingLong(it -> it.id().value()))
                .toList();
    }

    private static Stream<LostMessage> in(MailboxState mailbox, ModSeq since) {
        return mailbox.messages().select(mailbox.messages().uids(), since).stream()
                .flatMap(it -> it.rows().stream().mapToObj(row -> at(mailbox, it.segment(), row)));
    }

    private static LostMessage at(MailboxState mailbox, Segment segment, int row) {
        return new LostMessage(
                mailbox, segment.uid(row), NewMessage.of(segment, row), Optional.empty());
    }
}
