package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.AppendSession;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.AccountId;
import io.culver.model.AppendResult;
import io.culver.model.ContentRange;
import io.culver.model.CopyResult;
import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageRow;
import io.culver.model.Right;
import io.culver.model.Span;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * COPY, MOVE and REPLACE to a mailbox of another account, which has a log of its own. Messages are
 * added there first, and then expunged here. So a failure in between leaves them in both mailboxes,
 * never in neither.
 */
final class CopyAcrossAccounts {
    private final OpenMailbox source;
    private final Supplier<AppendSession> target;
    private final Supplier<OpenMailbox> opened;

    /**
     * @param target begins an upload to the target mailbox
     * @param opened opens the target mailbox
     */
    CopyAcrossAccounts(
            OpenMailbox source, Supplier<AppendSession> target, Supplier<OpenMailbox> opened) {
        this.source = source;
        this.target = target;
        this.opened = opened;
    }

    /**
     * Copies all of the messages or none. One upload has a limited number. With more, those that
     * were copied before a failure are removed, for which the user must have the rights. RFC 9051
     * §6.4.7
     */
    CopyResult copy(UidSet uids) {
        UidSet existing = existing(uids);
        if (existing.size() <= FrontendLimits.COPIED_TO_ACCOUNT) {
            return add(existing);
        }
        OpenMailbox copies = opened.get();
        if (!mayRemove(copies)) {
            throw new MailException(
                    MailError.LIMIT,
                    "Without the rights t and e there, copy at most "
                            + FrontendLimits.COPIED_TO_ACCOUNT
                            + " messages at once");
        }
        List<UidSet> added = new ArrayList<>();
        try {
            return inBatches(
                    existing, FrontendLimits.COPIED_TO_ACCOUNT, it -> added.add(it.targetUids()));
        } catch (RuntimeException failure) {
            added.forEach(it -> removeAfterAdding(copies, it));
            throw failure;
        }
    }

    /** Moves a few messages at a time, so if it fails, some may have been moved. RFC 6851 §3.3 */
    CopyResult move(UidSet uids) {
        requireRemoval();
        return inBatches(
                existing(uids),
                FrontendLimits.MOVED_TO_ACCOUNT,
                it -> removeAfterAdding(source, it.sourceUids()));
    }

    /**
     * @param then what to do after each batch
     */
    private CopyResult inBatches(UidSet uids, int size, Consumer<CopyResult> then) {
        UidSet rest = uids;
        CopyResult all = add(UidSet.EMPTY);
        while (!rest.isEmpty()) {
            UidSet next = rest.minus(rest.highest(Math.max(0, rest.size() - size)));
            CopyResult copied = add(next);
            then.accept(copied);
            all =
                    new CopyResult(
                            source.seen(),
                            copied.uidValidity(),
                            all.sourceUids().union(copied.sourceUids()),
                            all.targetUids().union(copied.targetUids()));
            rest = rest.minus(next);
        }
        return all;
    }

    private static boolean mayRemove(OpenMailbox mailbox) {
        return mailbox.rights().contains(Right.DELETE_MESSAGES)
                && mailbox.rights().contains(Right.EXPUNGE);
    }

    /** In a shared mailbox, removes no messages first: the user may just have lost the rights. */
    private void requireRemoval() {
        if (!source.account().id().equals(source.account().identity().account())) {
            remove(source, UidSet.EMPTY);
        }
    }

    private static void remove(OpenMailbox mailbox, UidSet uids) {
        var deleted = new FlagChange.Add(Flags.of(Flag.DELETED));
        mailbox.store(uids, deleted, Optional.empty());
        mailbox.expunge(uids);
    }

    /** Begins the upload of a message that replaces this one. RFC 8508 §3.1 */
    AppendSession replace(Uid uid) {
        requireRemoval();
        AppendSession upload = target.get();
        return new AppendSession() {
            @Override
            public AccountId account() {
                return upload.account();
            }

            @Override
            public void begin(Flags flags, Optional<InternalDate> date, DataSize size) {
                upload.begin(flags, date, size);
            }

            @Override
            public void write(byte[] octets) {
                upload.write(octets);
            }

            @Override
            public AppendResult commit() {
                if (existing(UidSet.of(uid)).isEmpty()) {
                    throw new MailException(MailError.NO_SUCH_MESSAGE, "The message was expunged");
                }
                AppendResult stored = upload.commit();
                removeAfterAdding(source, UidSet.of(uid));
                return new AppendResult(
                        stored.mailbox(), stored.uidValidity(), stored.uids(), source.seen());
            }

            @Override
            public void close() {
                upload.close();
            }
        };
    }

    private UidSet existing(UidSet uids) {
        UidSet.Builder existing = UidSet.builder();
        source.rows(uids, rows -> rows.forEach(it -> existing.add(it.uid())));
        return existing.build();
    }

    private CopyResult add(UidSet uids) {
        List<MessageRow> rows = new ArrayList<>();
        if (!uids.isEmpty()) {
            source.rows(uids, rows::addAll);
        }
        if (rows.isEmpty()) {
            return new CopyResult(source.seen(), new UidValidity(1), UidSet.EMPTY, UidSet.EMPTY);
        }
        UidSet.Builder copied = UidSet.builder();
        try (AppendSession upload = target.get()) {
            upload(rows, upload);
            rows.forEach(it -> copied.add(it.uid()));
            AppendResult appended = upload.commit();
            return new CopyResult(
                    source.seen(), appended.uidValidity(), copied.build(), appended.uids());
        }
    }

    /** Reads the messages in one call, and passes each piece on as it arrives. */
    private void upload(List<MessageRow> rows, AppendSession upload) {
        List<ContentRange> ranges =
                rows.stream()
                        .map(it -> new ContentRange(it.email(), new Span(0, it.size().octets())))
                        .toList();
        begin(rows.getFirst(), upload);
        source.read(
                ranges,
                (index, piece, isLast) -> {
                    upload.write(piece);
                    if (isLast && index + 1 < rows.size()) {
                        begin(rows.get(index + 1), upload);
                    }
                });
    }

    private static void begin(MessageRow row, AppendSession upload) {
        upload.begin(row.flags(), Optional.of(row.internalDate()), row.size());
    }

    /** Fails with OUTCOME_UNKNOWN: after NO, the client would add the messages once more. */
    private static void removeAfterAdding(OpenMailbox mailbox, UidSet uids) {
        if (uids.isEmpty()) {
            return;
        }
        try {
            remove(mailbox, uids);
        } catch (MailException refusal) {
            throw new MailException(MailError.OUTCOME_UNKNOWN, "Messages are in both mailboxes");
        }
    }
}
