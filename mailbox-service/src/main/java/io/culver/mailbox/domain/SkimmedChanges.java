package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Actor;
import io.culver.model.Flag;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Applies the entries of a replay that only follows where emails go. Applied one by one, each would
 * copy a segment; here they wait until a change needs them. For one thread.
 *
 * <p>Before each change, the messages that it names are right in their UIDs, their contents and
 * \Draft. So are all messages before a change that is not about some of them. Other flags,
 * mod-sequences and save dates mean nothing.
 */
public final class SkimmedChanges {
    /** Bounds the messages that wait to be added or removed. */
    private static final int WAITING = 4 * MailboxLimits.SEGMENT_ROWS;

    private final Map<MailboxId, Added> added = new HashMap<>();
    private final Map<MailboxId, UidSet.Builder> expunged = new HashMap<>();
    private long waiting;

    /** With consecutive UIDs. */
    private record Added(Uid first, List<NewMessage> messages) {}

    /** The state with what this change reads. */
    public AccountState before(AccountState state, Change change) {
        if (waiting > WAITING) {
            return settle(state);
        }
        return switch (change) {
            case Change.FlagsChanged it -> having(state, it.mailbox(), it.changed());
            case Change.MessagesExpunged it -> having(state, it.mailbox(), it.uids());
            case Change.MessagesMoved it -> having(state, it.source(), it.sourceUids());
            case Change.MessagesCopied it -> having(state, it.source(), it.sourceUids());
            case Change.MessagesAppended _, Change.EmailIdsReserved _ -> state;
            default -> settle(state);
        };
    }

    /** Takes the result of {@link #before}. */
    public AccountState apply(AccountState state, Entry entry, ModSeq seq) {
        AccountState after =
                switch (entry.change()) {
                    case Change.FlagsChanged it
                            when !it.change().isReplacement()
                                    && !it.change().flags().contains(Flag.DRAFT) ->
                            state;
                    case Change.FlagsChanged _, Change.EmailIdsReserved _ ->
                            state.apply(entry, seq);
                    case Change.MessagesExpunged it -> expunge(state, it.mailbox(), it.uids());
                    case Change.MessagesAppended it ->
                            add(state, it.mailbox(), it.first(), it.messages());
                    case Change.MessagesCopied it when canWait(it) -> copy(state, it);
                    case Change.MessagesMoved it when canWait(it.asCopied()) ->
                            expunge(copy(state, it.asCopied()), it.source(), it.sourceUids());
                    default -> settle(state).apply(entry, seq);
                };
        return after.with(after.counters().at(seq));
    }

    /** The state with all changes that wait. */
    public AccountState settle(AccountState before) {
        AccountState state = before;
        for (MailboxId it : List.copyOf(added.keySet())) {
            state = append(state, it);
        }
        for (var it : expunged.entrySet()) {
            state =
                    state.with(
                            state.require(it.getKey()).expunge(it.getValue().build(), state.seq()));
        }
        expunged.clear();
        waiting = 0;
        return state;
    }

    private static boolean canWait(Change.MessagesCopied it) {
        return it.missing().isEmpty() && it.sourceUids().size() <= WAITING;
    }

    private AccountState copy(AccountState state, Change.MessagesCopied it) {
        return add(
                state,
                it.target(),
                it.first(),
                NewMessage.all(state.require(it.source()).messages().select(it.sourceUids())));
    }

    private AccountState add(
            AccountState before, MailboxId mailbox, Uid first, List<NewMessage> messages) {
        Added earlier = added.get(mailbox);
        AccountState state =
                earlier == null || earlier.first.plus(earlier.messages.size()).equals(first)
                        ? before
                        : append(before, mailbox);
        added.computeIfAbsent(mailbox, _ -> new Added(first, new ArrayList<>()))
                .messages
                .addAll(messages);
        waiting += messages.size();
        return state;
    }

    private AccountState expunge(AccountState state, MailboxId mailbox, UidSet uids) {
        expunged.computeIfAbsent(mailbox, _ -> UidSet.builder()).addAll(uids);
        waiting += uids.size();
        return state;
    }

    private AccountState having(AccountState state, MailboxId mailbox, UidSet uids) {
        Added it = added.get(mailbox);
        return it != null && uids.last().filter(last -> last.compareTo(it.first) >= 0).isPresent()
                ? append(state, mailbox)
                : state;
    }

    private AccountState append(AccountState state, MailboxId mailbox) {
        Added it = Objects.requireNonNull(added.remove(mailbox));
        return state.with(
                state.require(mailbox)
                        .append(
                                it.messages,
                                it.first,
                                new Stamp(state.seq(), Instant.EPOCH, new Actor.Owner())));
    }
}
