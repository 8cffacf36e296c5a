package io.culver.search.query;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.runtime.memory.HeapShare;
import io.culver.search.copy.CopyReader;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.index.CopiedIndex;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.Ranking;
import io.culver.search.ingest.CopyCompleter;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.apache.lucene.search.Query;
import org.apache.lucene.store.Directory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches an account's messages in the stored copy of its index, for a node that stands in for
 * another one. It reads only the parts that the search needs, and keeps nothing.
 */
public final class FindInCopy implements AutoCloseable {
    /** An upload may replace the copy during the first attempt, or a mailbox node may stop. */
    private static final int ATTEMPTS = 2;

    private static final Logger log = LoggerFactory.getLogger(FindInCopy.class);

    private final OpenIndexes indexes;
    private final CopyReader copies;
    private final CopyCompleter completer;

    /** Not those of other queries, as these mostly wait for the store. */
    private final LuceneThreads threads;

    private final LongAdder searches = new LongAdder();

    public FindInCopy(OpenIndexes indexes, CopyReader copies, CopyCompleter completer) {
        this.indexes = indexes;
        this.copies = copies;
        this.completer = completer;
        this.threads =
                new LuceneThreads(
                        HeapShare.SEARCHES_OF_COPIES.fitting(
                                SearchLimits.COPY_SEARCH_HEAP, SearchLimits.COPY_SEARCHES_AT_ONCE));
    }

    /** The number of searches that were answered from copies. */
    public long searches() {
        return searches.sum();
    }

    /**
     * Returns the matches for each criterion, up to {@code minSeq} at least. Absent if {@link
     * FindMessages} has to search: this node has the index, or the copy is missing, unusable or far
     * behind.
     *
     * @throws MailException INVALID or LIMIT for criteria that cannot be searched; LIMIT if the
     *     search takes longer than the caller waits
     */
    public Optional<FindMessages.Found> find(
            AccountId account, List<SearchCriteria> criteria, ModSeq minSeq, Cancellation caller) {
        if (indexes.isHere(account) || criteria.size() > SearchLimits.CRITERIA) {
            return Optional.empty();
        }
        var search = new Search(account, criteria, caller);
        try {
            Optional<FindMessages.Found> found =
                    caller.await(threads.submit(search::attempt))
                            .filter(it -> !minSeq.isAfter(it.indexedSeq()));
            found.ifPresent(_ -> searches.increment());
            return found;
        } catch (CancelledException _) {
            throw SearchLimits.Exceeded.QUERY_TIME.refusal();
        }
    }

    private final class Search {
        private final AccountId account;
        private final List<SearchCriteria> criteria;
        private final List<Query> queries;
        private final Cancellation caller;

        Search(AccountId account, List<SearchCriteria> criteria, Cancellation caller) {
            this.account = account;
            this.criteria = criteria;
            this.queries = criteria.stream().map(new CriteriaQueries(caller)::of).toList();
            this.caller = caller;
        }

        Optional<FindMessages.Found> attempt() {
            for (int attempt = 0; attempt < ATTEMPTS && !caller.shouldExit(); attempt++) {
                try (Directory files = copies.open(account).orElse(null)) {
                    return files == null ? Optional.empty() : in(files);
                } catch (IOException
                        | MailException
                        | IllegalArgumentException // Lucene's, for files that make no sense
                        | IllegalStateException e) {
                    if (e instanceof MailException it && it.error() == MailError.LIMIT) {
                        throw it;
                    }
                    log.atDebug()
                            .addKeyValue("account", account)
                            .setCause(e)
                            .log("Search index copy could not be searched");
                }
            }
            return Optional.empty();
        }

        private Optional<FindMessages.Found> in(Directory files) throws IOException {
            try (CopiedIndex index = CopiedIndex.open(files, account)) {
                Optional<ModSeq> reached = completer.complete(account, index);
                if (reached.isEmpty()) {
                    return Optional.empty();
                }
                List<Ranking> answers = new ArrayList<>();
                for (int i = 0; i < queries.size(); i++) {
                    answers.add(
                            criteria.get(i) instanceof SearchCriteria.OfText
                                    ? Ranking.unscored(index.search(queries.get(i), caller))
                                    : index.rank(queries.get(i), caller));
                }
                return Optional.of(new FindMessages.Found(answers, reached.get()));
            }
        }
    }

    /** Interrupts all searches and waits for their end. */
    @Override
    public void close() {
        threads.interrupt();
        threads.close();
    }
}
