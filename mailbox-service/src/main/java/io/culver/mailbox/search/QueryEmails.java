package io.culver.mailbox.search;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.email.Difference;
import io.culver.mailbox.email.EmailView;
import io.culver.mailbox.email.EmailViews;
import io.culver.mailbox.limits.OrderingLimits;
import io.culver.mailbox.order.MessageKeys;
import io.culver.mailbox.order.NeededKeys;
import io.culver.model.AccountUse;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.SortKey;
import io.culver.model.Uid;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailRow;
import io.culver.model.email.EmailState;
import io.culver.runtime.memory.HeapShare;
import io.culver.runtime.schedule.Effort;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Filters, sorts and collapses emails. It keeps each user's last results for further pages.
 * Thread-safe. RFC 8621 §4.4
 */
public final class QueryEmails implements EmailViews.Turns {
    private final TextAnswers texts;
    private final SortKeys keys;
    private final EmailAttachments attachments;
    private final OrderingTurns turns;
    private final Cache<Key, Result> results;

    private record Key(AccountUse use, EmailQuery query) {}

    @SuppressWarnings("ArrayRecordComponent") // neither compared nor modified
    private record Result(EmailState state, long[] ids) {}

    /** Takes turns with SORT and THREAD. */
    public QueryEmails(
            TextAnswers texts, SortKeys keys, DescribeContents contents, OrderMessages order) {
        this.texts = texts;
        this.keys = keys;
        attachments = new EmailAttachments(contents);
        turns = order.turns();
        results =
                Caffeine.newBuilder()
                        .maximumWeight(HeapShare.QUERY_RESULTS.size().octets())
                        .weigher((Key key, Result it) ->
                                1024
                                        + 2 * key.query.toString().length()
                                        + Long.BYTES * it.ids.length)
                        .expireAfterAccess(OrderingLimits.SORT_KEYS_AGE)
                        .executor(Runnable::run)
                        .build();
    }

    @Override
    public <T> T inTurn(EmailView view, Supplier<T> work) {
        try (OrderingTurns.Turn turn =
                turns.begin(view.use().account(), view.account().messageCount())) {
            turn.compute(view.account().messageCount());
            return work.get();
        }
    }

    /**
     * Fails as {@link OrderMessages#sort}, and with {@code NO_SUCH_MESSAGE} if the result lacks the
     * anchor.
     */
    public EmailQuery.Page page(EmailView view, EmailQuery query, EmailQuery.Window window) {
        long[] ids = ids(view, query);
        long origin =
                window.anchor()
                        .map(anchor ->
                                IntStream.range(0, ids.length)
                                        .filter(it -> ids[it] == anchor.value())
                                        .findFirst()
                                        .orElseThrow(() ->
                                                new MailException(
                                                        MailError.NO_SUCH_MESSAGE,
                                                        "The anchor is not in the result")))
                        .orElse(window.offset() < 0 ? ids.length : 0);
        long position = Math.max(0, origin + window.offset());
        return new EmailQuery.Page(
                position,
                ids.length,
                Arrays.stream(ids)
                        .skip(position)
                        .limit(window.limit())
                        .mapToObj(EmailId::new)
                        .toList());
    }

    /**
     * Removes each email that may have moved, and adds it where it is now. Fails with {@code
     * TOO_BIG} for more than {@code most} changes.
     */
    public EmailQuery.Splices splices(
            EmailView view, EmailQuery query, Difference difference, int most) {
        long[] ids = ids(view, query);
        List<EmailId> removed =
                difference.earlier(query.readsThreads()).stream().map(EmailRow::id).toList();
        IdSet moved =
                IdSet.of(
                        difference.later(query.readsThreads()).stream()
                                .mapToLong(it -> it.id().value()));
        Map<Integer, EmailId> added = new HashMap<>();
        for (int i = 0; i < ids.length && added.size() <= most; i++) {
            if (moved.contains(ids[i])) {
                added.put(i, new EmailId(ids[i]));
            }
        }
        if (removed.size() + added.size() > most) {
            throw new MailException(MailError.TOO_BIG, "The result has too many changes");
        }
        return new EmailQuery.Splices(ids.length, removed, added);
    }

    private long[] ids(EmailView view, EmailQuery query) {
        var key = new Key(view.use(), query);
        Result known = results.getIfPresent(key);
        if (known == null || !known.state.equals(view.state())) {
            known = new Result(view.state(), run(view, query));
            results.put(key, known);
        }
        return known.ids;
    }

    private long[] run(EmailView view, EmailQuery query) {
        var matching = new EmailMatching(view, query.filter());
        matching.lookUpTexts(texts);
        try (OrderingTurns.Turn turn =
                turns.begin(view.use().account(), view.account().messageCount())) {
            Map<EmailId, MessageKeys> read = keys(view, matching.mailboxes(), query, turn);
            matching.lookUpAttachments(attachments);
            turn.compute(view.account().messageCount());
            if (query.sort().size() == 1
                    && query.sort().getFirst() instanceof EmailQuery.ByKey(var key, var isReverse)
                    && key == SortKey.ARRIVAL) {
                Optional<List<SelectedRows>> copies = matching.matchingCopies();
                if (copies.isPresent()) {
                    return new ArrivalOrder(copies.get()).ids(isReverse, query.collapsesThreads());
                }
            }
            return sorted(matching, query, read);
        }
    }

    private static long[] sorted(
            EmailMatching matching, EmailQuery query, Map<EmailId, MessageKeys> read) {
        List<EmailRow> emails = matching.matches();
        boolean isNewestFirst = query.sort().isEmpty() || query.sort().getFirst().isReverse();
        if (isNewestFirst) {
            Collections.reverse(emails);
        }
        query.sort().stream()
                .map(order -> {
                    Comparator<EmailRow> ascending =
                            switch (order) {
                                case EmailQuery.ByKey it ->
                                        by(
                                                it.key(),
                                                email ->
                                                        read.getOrDefault(
                                                                email.id(), MessageKeys.NONE));
                                case EmailQuery.ByKeyword it ->
                                        Comparator.comparing(matching.test(it.keyword())::test);
                            };
                    return order.isReverse() ? ascending.reversed() : ascending;
                })
                .reduce(Comparator::thenComparing)
                .map(Effort::givingWay)
                .ifPresent(emails::sort);
        var threads = new IdSet();
        return emails.stream()
                .filter(it -> !query.collapsesThreads() || threads.add(it.thread().value()))
                .mapToLong(it -> it.id().value())
                .toArray();
    }

    private Map<EmailId, MessageKeys> keys(
            EmailView view,
            List<MailboxState> mailboxes,
            EmailQuery query,
            OrderingTurns.Turn turn) {
        NeededKeys needed =
                query.sort().stream()
                        .map(it ->
                                it instanceof EmailQuery.ByKey order
                                        ? NeededKeys.of(order.key())
                                        : NeededKeys.NONE)
                        .max(Comparator.naturalOrder())
                        .orElse(NeededKeys.NONE);
        Map<EmailId, MessageKeys> all = new HashMap<>();
        long octets = 0;
        for (MailboxState mailbox :
                needed == NeededKeys.NONE ? List.<MailboxState>of() : mailboxes) {
            List<SelectedRows> rows = mailbox.messages().all();
            MailboxKeys read =
                    keys.of(
                            view.use().account(),
                            mailbox,
                            rows,
                            needed,
                            turn::reserve,
                            (_, _) -> {});
            octets += read.octets();
            if (octets > keys.heap().octets()) {
                throw keys.tooMany(octets);
            }
            turn.reserve(octets);
            Function<Uid, MessageKeys> ofUid = read.ascending();
            rows.forEach(it ->
                    it.rows().stream()
                            .forEach(row ->
                                    all.put(
                                            it.segment().email(row),
                                            ofUid.apply(it.segment().uid(row)))));
        }
        return all;
    }

    private static Comparator<EmailRow> by(SortKey key, Function<EmailRow, MessageKeys> keys) {
        return switch (key) {
            case ARRIVAL -> Comparator.comparingLong(EmailRow::received);
            case SIZE -> Comparator.comparingLong(EmailRow::size);
            case DATE -> Comparator.comparingLong(it -> keys.apply(it).sent());
            case DISPLAYFROM ->
                    Comparator.comparing(
                            keys.andThen(MessageKeys::displayFrom), Arrays::compareUnsigned);
            case DISPLAYTO ->
                    Comparator.comparing(
                            keys.andThen(MessageKeys::displayTo), Arrays::compareUnsigned);
            case SUBJECT ->
                    Comparator.comparing(
                            keys.andThen(MessageKeys::subject), Arrays::compareUnsigned);
            case CC, FROM, MODSEQ, RELEVANCY, TO ->
                    throw new MailException(MailError.INVALID, "Emails cannot be sorted by " + key);
        };
    }
}
