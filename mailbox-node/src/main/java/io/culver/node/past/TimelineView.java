package io.culver.node.past;

import io.culver.accounts.directory.Groups;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.LoginName;
import io.culver.model.Origin;
import io.culver.node.api.Call;
import io.culver.node.api.Operation;
import io.culver.node.past.history.Author;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.history.PastLimits;
import io.culver.node.past.timeline.Burst;
import io.culver.node.past.timeline.Present;
import io.culver.node.past.timeline.Timelines;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The timeline of one user as a caller may see it. Only the user and the operator see the mailboxes
 * that others share with the user.
 */
record TimelineView(Operation<?, ?> operation, Call<PastTopic> on, AccountId user) {
    static final String TEXT =
            "Only messages with this in their sender or subject. Administrators need the user's consent.";

    /**
     * An account whose log is read.
     *
     * @param owner absent for the user's own
     */
    record Source(AccountId account, Optional<LoginName> owner, Actor actor) {}

    /** Some messages, and whether all were searched. */
    record Matches(EmailSet emails, boolean isComplete) {}

    Source own() {
        return new Source(user, Optional.empty(), new Actor.Owner());
    }

    /** In the order of their names. */
    Stream<Source> shared() {
        if (!on.caller().owns(user) && !on.caller().isOperator()) {
            return Stream.empty();
        }
        Groups.Sharing sharing = on.topic().identifiers().sharing(user);
        var guest = new Actor.Guest(user, sharing.groups());
        return sharing.owners().stream()
                .filter(it -> !it.account().equals(user))
                .sorted(Comparator.comparing(it -> it.login().value()))
                .map(it -> new Source(it.account(), Optional.of(it.login()), guest));
    }

    boolean isUsable(Source source) {
        return new Present(on.topic().owners().owner(source.account).currentOutline(), source.actor)
                .mayUseAny();
    }

    /**
     * Fails with {@code PERMISSION_DENIED} unless the row's account is the user's, or shares a
     * mailbox with them.
     */
    Source of(RowId row) {
        return row.account().equals(user)
                ? own()
                : shared().filter(it -> it.account.equals(row.account()) && isUsable(it))
                        .findAny()
                        .orElseThrow(Timelines::denied);
    }

    Matches search(Timelines.Found found, String text) {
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
        if (source.owner.isEmpty()) {
            return ChangeAuthor.shownTo(on, user).apply(author);
        }
        if (author.guest().equals(Optional.of(user))) {
            return ChangeAuthor.of(
                    new Author(author.origin(), Optional.empty(), Optional.empty()), true);
        }
        boolean isOwner = author.guest().isEmpty() && author.origin() instanceof Origin.Login;
        return ChangeAuthor.of(
                isOwner
                        ? new Author(author.origin(), Optional.of(source.account), source.owner)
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

    TimelineRow row(Source source, Present present, Burst burst, EmailSet emails) {
        ChangeAuthor by = author(source, burst.author());
        return new TimelineRow(
                RowId.of(source.account, burst.range()),
                burst.last(),
                TimelineRow.Kind.valueOf(burst.kind().name()),
                source.owner,
                burst.mailbox().name(),
                present.target(burst),
                burst.flags().map(HistoryChange.FlagEdit::of),
                emails.size(),
                present.places(emails).stream()
                        .map(it -> new TimelineRow.Place(it.mailbox(), it.messages()))
                        .toList(),
                present.isUndone(burst, emails),
                device(by),
                by,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }
}
