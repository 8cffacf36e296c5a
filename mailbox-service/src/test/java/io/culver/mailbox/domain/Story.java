package io.culver.mailbox.domain;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Actor;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.ThreadId;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Executes requests on an account as its owner does, but without a log. */
public final class Story {
    /** Stands for the hash of every entry. */
    static final EntryHash HASH = new EntryHash(new UUID(0, 0));

    private AccountState state = AccountState.EMPTY;
    private RecentChanges history = RecentChanges.beginningAfter(state.seq());
    private Instant time = Instant.parse("2026-11-23T07:00:00Z");
    private long operations;
    private QuotaLimits standardQuota = QuotaLimits.NONE;
    private Actor actor = new Actor.Owner();

    /** An account with these mailboxes. */
    public static Story with(String... names) {
        Story story = new Story();
        for (String name : names) {
            story.grant(create(name));
        }
        return story;
    }

    public AccountState state() {
        return state;
    }

    public RecentChanges history() {
        return history;
    }

    /** Sets the standard quota. */
    public void configure(QuotaLimits standard) {
        standardQuota = standard;
    }

    /** Who makes the next requests. */
    public void becomes(Actor next) {
        actor = next;
    }

    public void pass(Duration duration) {
        time = time.plus(duration);
    }

    public OpId newOp() {
        return new OpId(new UUID(7, operations++));
    }

    public Decision decide(OpId op, Request request) {
        return decide(Attempt.first(op), request);
    }

    Decision decide(Attempt attempt, Request request) {
        return Decider.decide(state, history, attempt, time, actor, request, () -> standardQuota);
    }

    public Answer grant(Request request) {
        return grant(newOp(), request);
    }

    public Answer grant(OpId op, Request request) {
        return switch (decide(op, request)) {
            case Decision.Write(var change) -> apply(entry(op, request, change));
            case Decision.Nothing(var answer) -> answer;
            case Decision.Refuse(var refusal) -> throw refusal;
        };
    }

    /** The entry that is committed for this change. */
    public Entry entry(OpId op, Request request, Change change) {
        return new Entry(op, request, time, actor, change);
    }

    private Answer apply(Entry entry) {
        state = state.apply(entry, state.seq().next());
        history =
                history.plus(
                        new RecentChanges.Committed(
                                state.seq(),
                                entry.op(),
                                entry.actor(),
                                entry.change(),
                                100,
                                HASH,
                                Optional.empty()));
        return entry.change().answer(state.seq());
    }

    /** The error with which the request is refused. */
    public MailError refusal(Request request) {
        if (decide(newOp(), request) instanceof Decision.Refuse(var refusal)) {
            return refusal.error();
        }
        throw new AssertionError("granted: " + request);
    }

    public MailboxState mailbox(String name) {
        return state.mailbox(new MailboxName(name)).orElseThrow();
    }

    public MailboxId id(String name) {
        return mailbox(name).id();
    }

    /** Appends messages, one for each set of flags. */
    @CanIgnoreReturnValue
    public AppendResult append(String mailbox, Flags... flags) {
        long first = state.nextEmail().value();
        Actor author = actor;
        becomes(new Actor.Owner()); // Culver itself reserves them
        grant(new Request.ReserveEmailIds(flags.length));
        becomes(author);
        List<NewMessage> messages = new ArrayList<>();
        for (int i = 0; i < flags.length; i++) {
            messages.add(message(first + i, flags[i]));
        }
        return ((Answer.Appended)
                        grant(new Request.AppendMessages(new MailboxName(mailbox), messages)))
                .result();
    }

    public AppendResult append(String mailbox, int count) {
        Flags[] none = new Flags[count];
        Arrays.fill(none, Flags.NONE);
        return append(mailbox, none);
    }

    public NewMessage message(long email, Flags flags) {
        return new NewMessage(
                new EmailId(email),
                new DataSize(1000 + email % 7),
                flags,
                InternalDate.of(time.plusSeconds(email)),
                email % 5 == 0 ? Optional.empty() : Optional.of(LocalDate.of(2026, 11, 20)),
                new ThreadId(email % 3));
    }

    @CanIgnoreReturnValue
    public Answer store(String mailbox, UidSet uids, FlagChange change) {
        return grant(new Request.StoreFlags(id(mailbox), uids, change));
    }

    public static Request create(String name) {
        return new Request.CreateMailbox(new MailboxName(name), Optional.empty());
    }

    public static Request delete(String name) {
        return new Request.DeleteMailbox(new MailboxName(name));
    }

    public static Request rename(String from, String to) {
        return new Request.RenameMailbox(new MailboxName(from), new MailboxName(to));
    }

    public static UidSet uids(long first, long last) {
        return UidSet.of(new Uid(first), new Uid(last));
    }

    public static FlagChange add(String... flags) {
        return new FlagChange.Add(flags(flags));
    }

    public static FlagChange remove(String... flags) {
        return new FlagChange.Remove(flags(flags));
    }

    public static FlagChange replace(String... flags) {
        return new FlagChange.Replace(flags(flags));
    }

    public static Flags flags(String... names) {
        return Flags.copyOf(Arrays.stream(names).map(Flag::of).toList());
    }

    /** The flags of a message, by its UID. */
    public Flags flagsOf(String mailbox, long uid) {
        return mailbox(mailbox).messages().select(uids(uid, uid)).stream()
                .flatMap(SelectedRows::stream)
                .findFirst()
                .orElseThrow()
                .flags();
    }
}
