package io.culver.node.feature.past;

import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.QuotaResource;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.timeline.RowRange;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.TextForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a restore or an undo has done, or would do.
 *
 * @param messages that come back, to all mailboxes together
 * @param total while it runs, the number of messages that it expects; at the end, as {@code done}
 * @param kept messages and mailboxes that stay where others have put them since
 * @param shortages in a preview, what the quota has no room for
 * @param examples in a preview, some of the messages that come back
 * @param undo the row for {@code timeline undo} that takes this result back
 * @param copies of these messages, which stay in another account
 */
public record Recovery(
        boolean preview,
        long messages,
        long done,
        long total,
        List<Mailbox> mailboxes,
        long kept,
        List<Shortage> shortages,
        List<ListedMessage> examples,
        Optional<RowId> undo,
        List<TimelineRow.Copies> copies,
        List<NewReader> newReaders) {
    /**
     * Somebody who can read the mail that returns, and maybe could not before.
     *
     * @param reader a user, $ and a group, or anyone; absent in another user's account
     */
    public record NewReader(MailboxName mailbox, Optional<LoginName> reader) {}

    /**
     * The changes of one mailbox.
     *
     * @param messages that it gets
     * @param moved those of them that come from another mailbox, or with this one if it is renamed
     * @param flagged messages that stay, and get their former flags
     * @param removed copies that are expunged
     */
    public record Mailbox(
            MailboxName name,
            long messages,
            long moved,
            long flagged,
            long removed,
            boolean created,
            Optional<MailboxName> renamedFrom) {
        private static Mailbox of(Recovered.Mailbox it) {
            return new Mailbox(
                    it.name(),
                    it.restored() + it.moved(),
                    it.moved(),
                    it.flagged(),
                    it.removed(),
                    it.isCreated(),
                    it.renamedFrom());
        }

        private String text() {
            List<String> parts = new ArrayList<>();
            renamedFrom.ifPresent(it -> parts.add("renamed from \"" + it + '"'));
            if (created) {
                parts.add("created");
            }
            add(parts, messages - moved, "restored");
            add(parts, moved, "moved back");
            add(parts, flagged, "with their former flags");
            add(parts, removed, "removed as copies");
            return name + ": " + String.join(", ", parts);
        }

        private static void add(List<String> parts, long count, String what) {
            if (count > 0) {
                parts.add(count + " messages " + what);
            }
        }
    }

    /** A resource of which more is needed than is free. Storage is in octets. */
    public record Shortage(QuotaResource resource, long needed, long free) {}

    /** The work of an operation. */
    @FunctionalInterface
    interface Work {
        Recovered on(AccountId account, RecoveryRun run);
    }

    /** An operation that brings mail back. Only its previews are quick. */
    interface Recovers extends Operation.WithProgress<PastTopic, Recovery> {
        String ALLOW_NEW_READERS =
                "Also brings mail back to folders in which users can read who maybe could not before.";

        LoginName account();

        boolean preview();

        boolean allowNewReaders();

        @Override
        default boolean isTask() {
            return !preview();
        }
    }

    /** Does the work, if the account accepts changes; a preview fails otherwise, too. */
    static Recovery of(
            Recovers operation, Call<PastTopic> on, Consumer<Recovery> progress, Work work) {
        return in(on.accounts().find(operation.account()), operation, on, progress, work);
    }

    /** The same in any account. */
    static Recovery in(
            AccountId account,
            Recovers operation,
            Call<PastTopic> on,
            Consumer<Recovery> progress,
            Work work) {
        boolean preview = operation.preview();
        var readers = on.topic().newReaders(operation.allowNewReaders());
        var run =
                new RecoveryRun(
                        preview, readers, (done, total) -> progress.accept(running(done, total)));
        return on.topic()
                .replays()
                .inTurn(
                        account,
                        () -> carryOut(account, operation, on, () -> work.on(account, run)));
    }

    /** A report of progress, which has only the counts. */
    private static Recovery running(long done, long total) {
        return new Recovery(
                false,
                done,
                done,
                total,
                List.of(),
                0,
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    private static Recovery carryOut(
            AccountId account, Recovers operation, Call<PastTopic> on, Supplier<Recovered> work) {
        on.topic().owners().statuses().requireOpen(account);
        boolean preview = operation.preview();
        AccountOwner owner = on.topic().owners().owner(account);
        ModSeq before = owner.currentOutline().seq();
        Recovered it = work.get();
        boolean hasChanged = !preview && !it.mailboxes().isEmpty();
        return new Recovery(
                preview,
                it.messages(),
                preview ? 0 : it.messages(),
                it.messages(),
                it.mailboxes().stream().map(Mailbox::of).toList(),
                it.kept(),
                it.shortages().stream()
                        .map(each -> new Shortage(each.resource(), each.needed(), each.free()))
                        .toList(),
                ListedMessage.of(it.examples(), account, operation, on),
                hasChanged ? resultOf(it, account, before, on.topic().owners()) : Optional.empty(),
                List.of(),
                newReaders(it, on.accounts().find(operation.account()).equals(account)));
    }

    private static List<NewReader> newReaders(Recovered work, boolean showsNames) {
        return work.readers().stream()
                .map(it ->
                        new NewReader(
                                it.mailbox(),
                                Optional.of(new LoginName(it.entry().name()))
                                        .filter(_ -> showsNames)))
                .distinct()
                .limit(Paged.MOST)
                .toList();
    }

    /** Begins with the first entry of this work, as another undo may have come between. */
    private static Optional<RowId> resultOf(
            Recovered work, AccountId account, ModSeq before, AccountOwners owners) {
        long last = owners.owner(account).currentOutline().seq().value();
        PastVisitor ofOthers = (_, _, entry) -> !entry.origin().equals(work.by());
        long first = owners.follow(account, before, Optional.empty(), ofOthers).seq().value() + 1;
        return Optional.of(RowId.of(account, new RowRange(first, last, "")))
                .filter(_ -> first <= last);
    }

    Recovery with(List<TimelineRow.Copies> staying) {
        return new Recovery(
                preview,
                messages,
                done,
                total,
                mailboxes,
                kept,
                shortages,
                examples,
                undo,
                List.copyOf(staying),
                newReaders);
    }

    /** Prints a line for each mailbox, and what else matters. */
    void print(Output out) {
        mailboxes.forEach(it -> out.line("%s", it.text()));
        if (mailboxes.isEmpty()) {
            out.line("nothing to bring back");
        }
        if (kept > 0) {
            out.line("%d messages or mailboxes stay as others have left them", kept);
        }
        copies.forEach(it -> out.line("%s", it.text()));
        printPreview(out);
    }

    /** Says that nothing was changed, and fails if the quota has no room. */
    void printPreview(Output out) {
        for (NewReader it : newReaders) {
            out.note(
                    "%s can read what returns to %s, and maybe could not before"
                            .formatted(
                                    it.reader().map(LoginName::value).orElse("somebody"),
                                    it.mailbox()));
        }
        if (preview) {
            out.line("this is a preview: nothing was changed");
        }
        for (Shortage it : shortages) {
            out.failure(
                    "the quota of %s has room for %s more, and %s are needed"
                            .formatted(TextForms.format(it.resource()), it.free(), it.needed()));
        }
    }
}
