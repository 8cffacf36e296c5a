package io.culver.imap.pop3;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.CommandFailedException;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.store.Account;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.UidlFormat;
import io.culver.model.Uidls;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * INBOX as it was at the login, with the marks of one session. There is no lock: messages that
 * others remove meanwhile can still be read, and removing them again changes nothing. RFC 1939 §5
 */
public final class Maildrop {
    /** A session with more messages can lose their memory while it is silent, as a transfer can. */
    private static final int SMALL = 4_000;

    private final TransferClient client = TransferClient.current();
    private final Session session;
    private final Pop3Config config;
    private final OpenMailbox mailbox;
    private final MessageList messages;
    private final MessageReader reader;
    private final BitSet deleted = new BitSet();
    private final BitSet retrieved = new BitSet();

    /** Messages that could not be read at the last attempt, although they may exist. */
    private final BitSet unread = new BitSet();

    /** Null until the client asks for a unique id. */
    private @Nullable Uidls uidls;

    private UidlFormat format;
    private long freeCommands;

    private Maildrop(Session session, Account account, Pop3Config config, Lease lease) {
        this.session = session;
        this.config = config;
        this.format = config.uidls();
        this.mailbox = account.open(MailboxName.INBOX, false);
        this.messages = MessageList.of(mailbox, config.hiding(), lease);
        this.reader = new MessageReader(mailbox, messages);
        this.freeCommands = (long) FrontendLimits.COMMANDS_PER_MESSAGE * messages.count();
    }

    /** Gives a session that has just logged in its maildrop, or logs it out and throws. */
    public static void open(Session session, Pop3Config config) {
        Lease lease = TransferClient.current().lease();
        try {
            Account account = ((State.LoggedIn) session.state()).account();
            var maildrop = new Maildrop(session, account, config, lease);
            session.attach(maildrop);
            maildrop.ifLarge(maildrop.client::beginWait);
        } catch (RuntimeException failure) {
            lease.close();
            session.reset();
            throw failure;
        }
    }

    /** Runs a command. Before and after it, Culver waits for the client. */
    Reply run(Supplier<Reply> command) {
        ifLarge(client::endWait);
        try {
            return command.get();
        } finally {
            ifLarge(client::beginWait);
        }
    }

    private void ifLarge(Runnable step) {
        if (messages.count() > SMALL) {
            step.run();
        }
    }

    /** The index of the message with this number. Fails the command unless it is there. */
    int find(long number) {
        if (number < 1 || number > messages.count()) {
            throw new CommandFailedException(Status.no("No such message"));
        }
        int index = (int) number - 1;
        if (deleted.get(index)) {
            throw new CommandFailedException(Status.no("Message is deleted"));
        }
        if (freeCommands > 0) {
            freeCommands--;
            session.exemptCommand();
        }
        return index;
    }

    /** The indexes of the messages that are not marked as deleted. */
    IntStream present() {
        return IntStream.range(0, messages.count()).filter(index -> !deleted.get(index));
    }

    /** Whether the message with this number was read ahead, and has at most this size. */
    boolean hasReady(int number, long sizeMax) {
        return reader.has(number - 1) && messages.size(number - 1) <= sizeMax;
    }

    long size(int index) {
        return messages.size(index);
    }

    String uidl(int index) {
        if (uidls == null) {
            uidls = mailbox.uidls();
            format = uidls.format().isEmpty() ? format : UidlFormat.parse(uidls.format());
        }
        return format.of(messages.uid(index), mailbox.snapshot().status().uidValidity(), uidls);
    }

    /**
     * Writes the lines of a message.
     *
     * @param bodyLines as for {@link MessageWriter}
     */
    void write(int index, long bodyLines, ResponseWriter out) {
        var writer = new MessageWriter(out, bodyLines);
        try {
            reader.read(index, writer);
        } catch (MailException failure) {
            unread.set(index, failure.error() != MailError.NO_SUCH_MESSAGE);
            throw failure;
        }
        writer.end();
        unread.clear(index);
        if (bodyLines == MessageWriter.ALL) {
            retrieved.set(index);
        }
    }

    Reply delete(int index) {
        if (mailbox.account().isReadOnly()) {
            return Reply.no("This login may only read");
        }
        if (unread.get(index)) { // a client that pipelines has not seen the error yet
            return Reply.no(Code.UNAVAILABLE, "Not deleted, as the message could not be sent");
        }
        deleted.set(index);
        return Reply.ok("Marked");
    }

    void reset() {
        deleted.clear();
        retrieved.clear();
    }

    /** Removes or hides the marked messages, in one change. RFC 1939 §6 */
    void update() {
        if (config.hiding().isEmpty()) {
            retrieved.andNot(deleted);
        }
        if (config.marksSeen() && !mailbox.account().isReadOnly()) {
            add(Flag.SEEN, retrieved);
        }
        if (config.hiding().isPresent()) {
            add(config.hiding().get(), deleted);
        } else if (!deleted.isEmpty()) {
            mailbox.remove(messages.uids(deleted));
        }
    }

    private void add(Flag flag, BitSet indexes) {
        if (!indexes.isEmpty()) {
            mailbox.store(
                    messages.uids(indexes), new FlagChange.Add(Flags.of(flag)), Optional.empty());
        }
    }
}
