package io.culver.node.feature.past;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.timeline.Found;
import io.culver.node.feature.past.timeline.Present;
import io.culver.node.feature.past.timeline.Reading;
import io.culver.node.feature.past.timeline.Reading.Source;
import io.culver.node.feature.past.timeline.Row;
import io.culver.node.feature.past.timeline.TimelineLimits;
import io.culver.node.feature.past.timeline.Timelines;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.PrivateText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The timeline of one user as a caller may see it. Only the user and the operator see the mailboxes
 * that others share with the user.
 */
record TimelineView(
        Operation<?, ?> operation,
        Call<PastTopic> on,
        LoginName name,
        AccountId user,
        Reading reading) {
    static final String TEXT =
            "Only messages with this in their sender or subject. Administrators need the user's consent.";

    /**
     * A row without its subjects, which are only read for the rows of a page.
     *
     * @param samples the messages whose subjects it is to show
     */
    record Draft(TimelineRow row, AccountId account, List<EmailId> samples) {}

    /** Some messages, and whether all were searched. */
    record Matches(EmailSet emails, boolean isComplete) {}

    static TimelineView of(
            Operation<?, ?> operation, Call<PastTopic> on, LoginName name, AccountId user) {
        return new TimelineView(operation, on, name, user, on.topic().timelines().of(user));
    }

    private boolean seesShared() {
        return on.caller().owns(user) || on.caller().isOperator();
    }

    /** In the order of their names. */
    Stream<Source> shared() {
        return seesShared() ? reading.shared().stream() : Stream.empty();
    }

    /**
     * Fails with {@code PERMISSION_DENIED} unless the row's account is the user's, or shares a
     * mailbox with them.
     */
    Source source(RowId row) {
        AccountId account = row.account().orElse(user);
        return account.equals(user)
                ? reading.own()
                : shared().filter(it -> it.account().equals(account) && reading.isUsable(it))
                        .findAny()
                        .orElseThrow(Timelines::denied);
    }

    Matches search(Found found, String text) {
        Heading.requireSearchable(operation, on);
        EmailSet all = found.emails();
        EmailSet matches = new EmailSet();
        on.topic()
                .past()
                .envelopes(found.account())
                .read(
                        all.highest(PastLimits.SEARCHED_MESSAGES),
                        (email, envelope) -> {
                            if (Heading.of(envelope).contains(text)) {
                                matches.add(email);
                            }
                        });
        return new Matches(matches, all.size() <= PastLimits.SEARCHED_MESSAGES);
    }

    /** In another account, the user learns the names of others, and nothing about their devices. */
    ChangeAuthor author(Source source, Author author) {
        if (source.owner().isEmpty()) {
            return ChangeAuthor.shownTo(on, user).apply(author);
        }
        if (author.guest().equals(Optional.of(user))) {
            return ChangeAuthor.of(
                    new Author(author.origin(), Optional.empty(), Optional.empty()), true);
        }
        boolean isOwner = author.guest().isEmpty() && author.origin() instanceof Origin.Login;
        return ChangeAuthor.of(
                isOwner
                        ? new Author(author.origin(), Optional.of(source.account()), source.owner())
                        : author,
                false);
    }

    /** Made of what is shown, so it reveals nothing more. */
    static String device(ChangeAuthor by) {
        return HexFormat.of()
                .toHexDigits(
                        Objects.hash(
                                by.kind().name(),
                                by.name().map(LoginName::value),
                                by.guestId(),
                                by.credential(),
                                by.program(),
                                by.address()));
    }

    /**
     * The owner of the other account to which a row has moved mail, if the caller may know them.
     */
    private Optional<LoginName> targetOwner(Row row) {
        return reading.target(row)
                .map(it -> it.owner().orElse(name))
                .filter(it -> seesShared() || on.topic().access().has(on.caller(), it));
    }

    Optional<MailboxName> target(Present present, Row row) {
        return present.target(row)
                .filter(_ -> reading.target(row).isEmpty() || targetOwner(row).isPresent());
    }

    List<TimelineRow.Copies> copies(Found found) {
        return found.rows().stream().flatMap(it -> copies(it).stream()).toList();
    }

    private List<TimelineRow.Copies> copies(Row row) {
        Optional<LoginName> owner = targetOwner(row);
        if (owner.isEmpty()) {
            return List.of();
        }
        return reading.copies(row).stream()
                .map(it -> new TimelineRow.Copies(owner.get(), it.mailbox(), it.messages()))
                .toList();
    }

    /** A row as far as it concerns these of its messages. */
    Draft row(Source source, Present present, Row row, EmailSet emails) {
        ChangeAuthor by = author(source, row.author());
        Optional<MailboxName> target = target(present, row);
        var shown =
                new TimelineRow(
                        RowId.of(source.account(), row.range()),
                        row.last(),
                        TimelineRow.Kind.valueOf(row.kind().name()),
                        source.owner(),
                        row.mailbox(),
                        target,
                        row.flags().map(HistoryChange.FlagEdit::of),
                        emails.size(),
                        present.places(emails).stream()
                                .map(it -> new TimelineRow.Place(it.mailbox(), it.messages()))
                                .toList(),
                        row.isUndone(emails),
                        device(by),
                        by,
                        ifAny(row.mailboxes().size() - 1L),
                        target.flatMap(_ -> ifAny(row.emptied().intersect(emails).size())),
                        targetOwner(row),
                        copies(row),
                        ifAny(present.missing(row).intersect(emails).size()),
                        List.of(),
                        row.result().map(it -> result(source, it)),
                        offer(present, row, emails));
        return new Draft(shown, source.account(), emails.highest(TimelineLimits.SUBJECTS));
    }

    private static Optional<Long> ifAny(long count) {
        return count > 0 ? Optional.of(count) : Optional.empty();
    }

    private TimelineRow.Result result(Source source, Row.Result it) {
        return new TimelineRow.Result(
                RowId.of(source.account(), it.range()),
                it.time(),
                it.messages(),
                author(source, it.author()));
    }

    private static TimelineRow.Offer offer(Present present, Row row, EmailSet emails) {
        if (!present.canUndo(row, emails)) {
            return TimelineRow.Offer.NONE;
        }
        return present.undoRemoves(row) ? TimelineRow.Offer.ASK : TimelineRow.Offer.UNDO;
    }

    /** Reads the subjects of each account together, if the caller may see them. */
    List<TimelineRow> withSubjects(List<Draft> drafts) {
        Map<AccountId, Map<EmailId, Heading>> headings = new HashMap<>();
        List<TimelineRow> rows = new ArrayList<>();
        for (Draft draft : drafts) {
            Map<EmailId, Heading> known =
                    headings.computeIfAbsent(draft.account, it -> headings(it, drafts));
            List<PrivateText> subjects =
                    draft.samples.stream()
                            .flatMap(it -> known.getOrDefault(it, Heading.NONE).subject().stream())
                            .toList();
            rows.add(draft.row.with(subjects));
        }
        return rows;
    }

    private Map<EmailId, Heading> headings(AccountId account, List<Draft> drafts) {
        List<EmailId> emails =
                drafts.stream()
                        .filter(it -> it.account.equals(account))
                        .flatMap(it -> it.samples.stream())
                        .distinct()
                        .toList();
        return Heading.of(emails, account, operation, on);
    }
}
