package io.culver.transfer.mail;

import io.culver.model.AccountId;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.Octets;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.grpc.PastMail;
import io.culver.transfer.grpc.ServiceConnection;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSink;
import io.culver.transfer.mailfile.tree.Faults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** Writes an account's mail to files. Messages of an earlier export are not written again. */
public final class MailExport {
    private static final int READ_AT_ONCE = 100;

    private final AccountMail mail;
    private final MailSink sink;
    private final LongConsumer progress;
    private final BiConsumer<String, String> damage;
    private Optional<PastMail> past = Optional.empty();
    private long written;
    private long alreadyThere;
    private long failed;

    /**
     * @param progress gets the number of messages that have been handled
     * @param damage gets the name of each mailbox or message that could not be exported, and why
     */
    public MailExport(
            ServiceConnection client,
            AccountId account,
            MailSink sink,
            RandomGenerator random,
            LongConsumer progress,
            BiConsumer<String, String> damage) {
        this.mail = new AccountMail(client.channel(), account, random);
        this.sink = sink;
        this.progress = progress;
        this.damage = damage;
    }

    /** Exports this state of the account instead of the present one. */
    public void use(PastMail state) {
        past = Optional.of(state);
    }

    public List<ListedMailbox> mailboxes() {
        return past.map(PastMail::mailboxes).orElseGet(mail::mailboxes).stream()
                .filter(listed -> listed.id().isPresent())
                .toList();
    }

    /**
     * Writes one mailbox, or all. Fails with {@code NO_SUCH_MAILBOX}.
     *
     * @param total first gets the number of their messages
     */
    public void write(Optional<MailboxName> only, LongConsumer total) {
        List<ListedMailbox> mailboxes =
                mailboxes().stream()
                        .filter(it -> only.orElse(it.name()).equals(it.name()))
                        .toList();
        if (mailboxes.isEmpty() && only.isPresent()) {
            throw new MailException(MailError.NO_SUCH_MAILBOX, "No such mailbox: " + only.get());
        }
        total.accept(
                mailboxes.stream()
                        .mapToLong(it ->
                                past.isPresent()
                                        ? past.get().rows(it).size()
                                        : mail.open(it.name()).status().messages())
                        .sum());
        mailboxes.forEach(this::write);
    }

    /** Writes a mailbox. Failures are only reported, so that other mailboxes can follow. */
    public void write(ListedMailbox mailbox) {
        MailboxName name = mailbox.name();
        try {
            String folder = name.isInbox() ? "" : name.value();
            sink.folder(new FoundFolder(folder, mailbox.isSubscribed(), mailbox.use()));
            List<MessageRow> rows = new ArrayList<>();
            past.ifPresentOrElse(
                    it -> rows.addAll(it.rows(mailbox)),
                    () -> mail.rows(mail.open(name), rows::addAll));
            for (int i = 0; i < rows.size(); i += READ_AT_ONCE) {
                List<MessageRow> page = rows.subList(i, Math.min(i + READ_AT_ONCE, rows.size()));
                write(folder, missing(page));
            }
            sink.sync();
        } catch (UncheckedIOException e) {
            Throwable cause = e.getCause();
            fail(name.value(), cause == null ? e : cause);
        } catch (IOException | MailException | OutOfMemoryError e) {
            fail(name.value(), e);
        }
    }

    private void fail(String what, Throwable e) {
        failed++;
        damage.accept(what, reason(e));
    }

    /** Some exceptions of files have nothing but paths as their text. */
    private static String reason(Throwable failure) {
        return switch (failure) {
            case FileAlreadyExistsException e -> e.getFile() + " exists, and is not of an export";
            case AccessDeniedException e -> "no permission: " + e.getFile();
            case NoSuchFileException e ->
                    "the file system has not found or not accepted " + e.getMessage();
            case OutOfMemoryError _ -> "a message " + Faults.NO_MEMORY;
            default -> String.valueOf(failure.getMessage());
        };
    }

    /** The messages that no earlier export has written. */
    private List<MessageRow> missing(List<MessageRow> rows) throws IOException {
        Map<Long, String> digests = mail.digests(rows);
        List<MessageRow> missing = new ArrayList<>();
        for (MessageRow row : rows) {
            String digest = digests.get(row.email().value());
            if (digest == null || !sink.claim(digest, row.flags())) {
                missing.add(row);
            } else {
                alreadyThere++;
            }
        }
        progress.accept(written + alreadyThere);
        return missing;
    }

    /** Reads messages together; if that fails, one by one, to find the damaged one. */
    private void write(String folder, List<MessageRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        List<MessageRow> left = new ArrayList<>(rows);
        try {
            mail.contents(
                    rows,
                    (row, content) -> {
                        write(folder, row, content);
                        left.remove(row);
                    });
        } catch (MailException e) {
            if (rows.size() > 1) {
                left.forEach(row -> write(folder, List.of(row)));
            } else if (e.error() == MailError.CORRUPTION
                    || (past.isPresent() && e.error() == MailError.NO_SUCH_MESSAGE)) {
                fail(folder + " " + rows.getFirst().uid().value(), e);
            } else if (e.error() != MailError.NO_SUCH_MESSAGE) { // expunged in the meantime
                throw e;
            }
        }
    }

    private void write(String folder, MessageRow row, Octets content) {
        try {
            sink.write(
                    new FoundMessage(
                            folder + " " + row.uid().value(),
                            content,
                            row.flags(),
                            Optional.of(row.internalDate()),
                            folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        progress.accept(++written + alreadyThere);
    }

    public long written() {
        return written;
    }

    /** How many messages an earlier export had written. */
    public long alreadyThere() {
        return alreadyThere;
    }

    /** How many mailboxes and messages could not be exported. */
    public long failed() {
        return failed;
    }
}
