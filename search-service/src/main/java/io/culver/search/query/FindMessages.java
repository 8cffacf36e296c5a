package io.culver.search.query;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.index.AccountIndex;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.Ranking;
import io.culver.search.index.RecentMail;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.ingest.LogFollower;
import io.culver.search.ingest.RecentReader;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.apache.lucene.search.Query;
import org.apache.lucene.store.AlreadyClosedException;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Searches an account's messages: those in the index, and the recent ones that it lacks. Brings
 * these up to date first, if the caller waits long enough.
 */
public final class FindMessages {
    private final OpenIndexes indexes;
    private final LuceneThreads threads;
    private final RecentReader recent;
    private final LogFollower follower;
    private final BiPredicate<AccountId, Cancellation> renewal;
    private final BiConsumer<AccountId, Cancellation> mending;

    /**
     * @param renewal has the outdated messages of an open index renewed, may wait for that, and
     *     says whether it is done
     * @param mending waits until an open index has the text that an earlier version has cut or no
     *     worker has read, or an attempt has failed
     */
    public FindMessages(
            OpenIndexes indexes,
            LuceneThreads threads,
            RecentReader recent,
            LogFollower follower,
            BiPredicate<AccountId, Cancellation> renewal,
            BiConsumer<AccountId, Cancellation> mending) {
        this.mending = mending;
        this.renewal = renewal;
        this.indexes = indexes;
        this.threads = threads;
        this.recent = recent;
        this.follower = follower;
    }

    /**
     * Returns the email ids of the matching messages for each criterion.
     *
     * @param minSeq the last change that the result should include
     * @param caller cancelled when the caller no longer waits
     * @param indexWait cancelled when the caller no longer waits for new messages to be read or
     *     indexed; then those before them are searched; may be the same as {@code caller}
     * @throws MailException INVALID or LIMIT for criteria that cannot be searched, LIMIT if the
     *     search takes longer than the caller waits, UNAVAILABLE if the index cannot be brought up
     *     to {@code minSeq}
     */
    public Found find(
            AccountId account,
            List<SearchCriteria> criteria,
            ModSeq minSeq,
            Cancellation caller,
            Cancellation indexWait) {
        if (criteria.size() > SearchLimits.CRITERIA) {
            throw SearchLimits.Exceeded.CRITERIA.refusal();
        }
        var queries = new CriteriaQueries(caller);
        List<TextQuery> all =
                criteria.stream().map(it -> new TextQuery(it, queries.of(it))).toList();
        // The second attempt finds an updated index, the third one a rebuilt index.
        for (int attempt = 0; attempt < 3; attempt++) {
            // No query thread need find out that the index is behind, or wait for its key.
            boolean needsKey = !indexes.keys().isStorePlain() && !indexes.isOpen(account);
            Optional<Found> found =
                    indexes.isBehind(account, minSeq) || (needsKey && attempt == 0)
                            ? Optional.empty()
                            : searchRenewed(account, all, minSeq, caller);
            if (found.isPresent()) {
                return found.get();
            }
            try {
                if (needIndex(all) || !recent.awaitRead(minSeq, account, indexWait)) {
                    follower.awaitIndexed(minSeq, account, indexWait);
                }
                if (needBodies(all)) {
                    mending.accept(account, indexWait);
                }
            } catch (CancelledException _) {
                if (caller.shouldExit()) {
                    throw Cause.INDEX_NOT_READY.refusal();
                }
                return searchRenewed(account, all, ModSeq.ZERO, caller)
                        .orElseGet(() -> Found.nothing(criteria.size()));
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "Search index is behind");
    }

    /** One of the criteria, and its query. */
    private record TextQuery(SearchCriteria criterion, Query query) {
        /** Returns the matching messages, among the recent ones only of exact queries. */
        Ranking run(AccountIndex index, RecentMail recent, Executor helpers, Cancellation caller)
                throws IOException {
            if (!(criterion instanceof SearchCriteria.OfText wanted)) {
                return index.rank(query, helpers, caller);
            }
            Roaring64NavigableMap found = index.search(query, helpers, caller);
            recent.search(wanted, found, caller);
            return Ranking.unscored(found);
        }
    }

    /** Whether any query is fuzzy: its scores depend on all messages. */
    private static boolean needIndex(List<TextQuery> queries) {
        return queries.stream().anyMatch(it -> it.criterion instanceof SearchCriteria.Fuzzy);
    }

    private static boolean needBodies(List<TextQuery> queries) {
        return queries.stream()
                .map(it ->
                        it.criterion instanceof SearchCriteria.Fuzzy(var wanted, _)
                                ? wanted
                                : it.criterion)
                .anyMatch(it -> !(it instanceof SearchCriteria.Header));
    }

    /** Searches once more if the index proves outdated only when the search opens it. */
    private Optional<Found> searchRenewed(
            AccountId account, List<TextQuery> queries, ModSeq minSeq, Cancellation caller) {
        boolean wasOpen = indexes.isOpen(account);
        // The first use of an index counts as waiting for it: on a busy machine, it takes long.
        if (!indexes.isTrusted(account) || (needBodies(queries) && indexes.mayMissText(account))) {
            return Optional.empty();
        }
        var _ = renewal.test(account, caller);
        Optional<Found> found = search(account, queries, minSeq, caller);
        if (wasOpen || found.isEmpty() || !indexes.isOutdated(account)) {
            return found;
        }
        return renewal.test(account, caller) ? search(account, queries, minSeq, caller) : found;
    }

    /**
     * Many criteria take several turns at the threads, so that the queries of others come in
     * between.
     */
    private Optional<Found> search(
            AccountId account, List<TextQuery> queries, ModSeq minSeq, Cancellation caller) {
        Optional<Found> found = searchSome(account, queries, minSeq, caller);
        while (found.isPresent() && found.get().answers.size() < queries.size()) {
            List<TextQuery> rest = queries.subList(found.get().answers.size(), queries.size());
            found = searchSome(account, rest, minSeq, caller).map(found.get()::plus);
        }
        return found;
    }

    private Optional<Found> searchSome(
            AccountId account, List<TextQuery> queries, ModSeq minSeq, Cancellation caller) {
        try {
            return caller.await(threads.submit(() -> searchNow(account, queries, minSeq, caller)));
        } catch (CancelledException _) {
            throw SearchLimits.Exceeded.QUERY_TIME.refusal();
        }
    }

    /**
     * Answers the first queries, as many as one turn allows. Absent if the index is missing,
     * behind, being rebuilt or damaged, lacks a document or the end of a text, or was not compared
     * with the log since the start.
     */
    private Optional<Found> searchNow(
            AccountId account, List<TextQuery> queries, ModSeq minSeq, Cancellation caller)
            throws IOException {
        Optional<OpenIndexes.Lease> borrowed = indexes.tryBorrow(account);
        if (borrowed.isEmpty()) {
            return Optional.empty();
        }
        try (OpenIndexes.Lease lease = borrowed.get()) {
            lease.noteSearch();
            RecentMail newest = lease.index().recent();
            ModSeq indexed = lease.index().indexedSeq();
            ModSeq seq =
                    newest.upTo().isAfter(indexed) && !needIndex(queries) ? newest.upTo() : indexed;
            boolean missesText = needBodies(queries) && lease.index().review().mayMissText();
            if (minSeq.isAfter(seq) || !lease.isTrusted() || missesText) {
                return Optional.empty();
            }
            try {
                if (needBodies(queries)
                        && !lease.index()
                                .readSearched(SkippedDocuments::awaitingWorker)
                                .isEmpty()) {
                    return Optional.empty();
                }
                List<Ranking> answers = new ArrayList<>();
                long end = System.nanoTime() + SearchLimits.QUERY_TURN.toNanos();
                for (TextQuery query : queries) {
                    answers.add(query.run(lease.index(), newest, threads, caller));
                    if (System.nanoTime() - end > 0) {
                        break;
                    }
                }
                return Optional.of(new Found(answers, seq));
            } catch (AlreadyClosedException _) {
                // Closed after a failure elsewhere. The next attempt opens it again.
                return Optional.empty();
            } catch (IOException e) {
                lease.discardIfDamaged(e);
                if (!lease.isDiscarded()) {
                    throw e;
                }
                return Optional.empty();
            }
        }
    }

    /**
     * The result of a search.
     *
     * @param answers one for each criterion
     * @param indexedSeq the last change that the result includes: at least the requested one,
     *     unless waiting for it took too long
     */
    public record Found(List<Ranking> answers, ModSeq indexedSeq) {
        public Found {
            answers = List.copyOf(answers);
        }

        /** The result where there is no index. */
        static Found nothing(int criteria) {
            Ranking none = Ranking.unscored(new Roaring64NavigableMap());
            return new Found(Collections.nCopies(criteria, none), ModSeq.ZERO);
        }

        /** This result, and that for further criteria. */
        Found plus(Found later) {
            return new Found(
                    Stream.concat(answers.stream(), later.answers.stream()).toList(),
                    later.indexedSeq.isAfter(indexedSeq) ? indexedSeq : later.indexedSeq);
        }

        /** The matching messages, for each criterion. */
        public List<Roaring64NavigableMap> emails() {
            return answers.stream().map(Ranking::emails).toList();
        }
    }
}
