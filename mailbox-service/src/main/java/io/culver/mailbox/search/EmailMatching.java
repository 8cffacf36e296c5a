package io.culver.mailbox.search;

import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.domain.TextMatches;
import io.culver.mailbox.email.EmailView;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.SearchCriteria;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailRow;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Tests a filter on the emails of one view. For one query. */
final class EmailMatching {
    private final EmailView view;
    private final EmailFilter filter;
    private Predicate<EmailRow> hasAttachment = _ -> false;
    private final Map<SearchCriteria, IdSet> texts = new HashMap<>();
    private final Map<EmailFilter.Keyword, IdSet> threads = new HashMap<>();

    /** The mailbox that all matches are in, if the filter names one. */
    private final Optional<MailboxId> only;

    EmailMatching(EmailView view, EmailFilter filter) {
        this.view = view;
        this.filter = filter;

        only =
                filter.required()
                        .flatMap(it ->
                                it instanceof EmailFilter.InMailbox(var id)
                                        ? Stream.of(id)
                                        : Stream.empty())
                        .findFirst();
    }

    /** Each match has a copy in one of these. */
    List<MailboxState> mailboxes() {
        return view.readable().values().stream()
                .filter(it -> only.map(it.id()::equals).orElse(true))
                .toList();
    }

    private List<List<SelectedRows>> copies() {
        return mailboxes().stream().map(it -> EmailView.copies(it, Segment::allRows)).toList();
    }

    private static Stream<SearchCriteria> textsOf(Stream<EmailFilter> conditions) {
        return conditions.flatMap(it ->
                it instanceof EmailFilter.Text(var wanted) ? Stream.of(wanted) : Stream.empty());
    }

    /** Comes first. Fails as {@link SearchMessages#search}. */
    void lookUpTexts(TextAnswers answers) {
        List<SearchCriteria> wanted =
                textsOf(filter.all()).flatMap(EmailMatching::places).distinct().toList();
        if (wanted.size() > TextSearchLimits.TEXT_CRITERIA) {
            throw MailboxLimit.TEXT_CRITERIA.refusal();
        }
        if (wanted.isEmpty()) {
            return;
        }
        List<TextMatches> matches =
                answers.match(
                        view.use().account(),
                        wanted,
                        new Candidates(copies()),
                        view.account().seq());
        for (SearchCriteria text : textsOf(filter.all()).distinct().toList()) {
            // An email has the text if it has it in any of the places.
            LongStream emails =
                    places(text)
                            .map(place -> matches.get(wanted.indexOf(place)))
                            .flatMapToLong(found -> found.emails().stream());
            texts.put(text, IdSet.of(emails));
        }
    }

    /** Unlike IMAP's TEXT, {@code text} leaves out fields such as Received. RFC 8621 §4.4.1 */
    private static Stream<SearchCriteria> places(SearchCriteria wanted) {
        return wanted instanceof SearchCriteria.Text(var text)
                ? Stream.concat(
                        Stream.of("from", "to", "cc", "bcc", "subject")
                                .map(it -> new SearchCriteria.Header(it, text)),
                        Stream.of(new SearchCriteria.Body(text)))
                : Stream.of(wanted);
    }

    /**
     * A copy of each match, or several. Absent if the filter has more than one mailbox and texts,
     * and so needs {@link #matches}.
     */
    Optional<List<SelectedRows>> matchingCopies() {
        if (!filter.required()
                .allMatch(it ->
                        it instanceof EmailFilter.Text
                                || (it instanceof EmailFilter.InMailbox(var id)
                                        && only.equals(Optional.of(id))))) {
            return Optional.empty();
        }
        Function<Segment, BitSet> wanted =
                segment -> {
                    BitSet rows = segment.allRows();
                    texts.values().forEach(it -> rows.and(segment.withEmails(it)));
                    return rows;
                };
        return Optional.of(
                mailboxes().stream().flatMap(it -> EmailView.copies(it, wanted).stream()).toList());
    }

    /** Reads the store, so it comes before the turn to compute. */
    void lookUpAttachments(EmailAttachments attachments) {
        if (filter.all().anyMatch(EmailFilter.HasAttachment.class::isInstance)) {
            hasAttachment = attachments.among(view, ids());
        }
    }

    private LongStream ids() {
        return copies().stream()
                .flatMap(List::stream)
                .flatMapToLong(
                        it -> it.rows().stream().mapToLong(row -> it.segment().email(row).value()));
    }

    /** By ascending id, in a list that the caller may change. */
    List<EmailRow> matches() {
        Optional<IdSet> possible =
                textsOf(filter.required())
                        .findFirst()
                        .map(texts::get)
                        .or(() -> only.map(_ -> IdSet.of(ids())));
        List<EmailRow> emails =
                view.emails(it -> possible.map(it::withEmails).orElseGet(it::allRows));
        emails.removeIf(test(filter).negate());
        return emails;
    }

    Predicate<EmailRow> test(EmailFilter condition) {
        return switch (condition) {
            case EmailFilter.Group(var operator, var conditions) ->
                    operator.of(conditions.stream().map(it -> test(it)).toList());
            case EmailFilter.InMailbox(var id) -> it -> it.mailboxes().contains(id);
            case EmailFilter.InOtherThan(var ids) -> it -> !ids.containsAll(it.mailboxes());
            case EmailFilter.ReceivedBefore(var second) -> it -> it.received() < second;
            case EmailFilter.SmallerThan(var octets) -> it -> it.size() < octets;
            case EmailFilter.Keyword it -> has(it);
            case EmailFilter.HasAttachment _ -> hasAttachment;
            case EmailFilter.Text(var wanted) -> {
                IdSet found = Objects.requireNonNull(texts.get(wanted));
                yield it -> found.contains(it.id().value());
            }
        };
    }

    private Predicate<EmailRow> has(EmailFilter.Keyword keyword) {
        if (keyword.scope() == EmailFilter.Scope.EMAIL) {
            return it -> it.keywords().contains(keyword.flag());
        }
        if (threads.size() == EmailLimits.COMPARATORS && !threads.containsKey(keyword)) {
            throw new MailException(MailError.LIMIT, "Too many conditions on whole threads");
        }
        boolean isSome = keyword.scope() == EmailFilter.Scope.SOME_IN_THREAD;
        // The threads with an email that has it; or for all in a thread, with one that lacks it.
        IdSet deciding =
                threads.computeIfAbsent(
                        keyword,
                        _ ->
                                threadsWith(email ->
                                        email.keywords().contains(keyword.flag()) == isSome));
        return email -> deciding.contains(email.thread().value()) == isSome;
    }

    /** The threads that have such an email. */
    private IdSet threadsWith(Predicate<EmailRow> wanted) {
        return IdSet.of(
                view.emails(Segment::allRows).stream()
                        .filter(wanted)
                        .mapToLong(email -> email.thread().value()));
    }
}
