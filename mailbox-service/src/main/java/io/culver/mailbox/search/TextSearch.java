package io.culver.mailbox.search;

import io.culver.mailbox.domain.TextMatches;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The search service as the mailbox service uses it: it matches criteria about text. */
public interface TextSearch {
    /**
     * For each of the criteria the email ids of all matching contents, including every change up to
     * {@code minSeq} unless {@code patience} runs out first. Fails with {@code UNAVAILABLE} if the
     * service cannot answer in time.
     *
     * @param patience how long the index may take to reach {@code minSeq} before it answers with
     *     its current state; zero: the answer must be complete, and the query fails with {@code
     *     INDEX_NOT_READY} if that takes more than a few seconds
     */
    default Answer query(
            AccountId account, List<SearchCriteria> criteria, ModSeq minSeq, Duration patience) {
        return query(account, criteria, minSeq, patience, Optional::empty);
    }

    /**
     * The same. If the service is late, the answer may come from another source.
     *
     * @param scan answers without the service; empty if it cannot. It runs on another thread, which
     *     is interrupted if the service answers first.
     */
    Answer query(
            AccountId account,
            List<SearchCriteria> criteria,
            ModSeq minSeq,
            Duration patience,
            Supplier<Optional<Answer>> scan);

    /** A search that finds nothing, and waits for the index as any other. */
    SearchCriteria NOTHING = new SearchCriteria.Header("Message-ID", "<moving@culver.invalid>");

    /**
     * Waits until the index has this change, unless it exists only as a copy. Counts as no use of
     * it. Fails as {@link #query}.
     */
    default void awaitIndexed(AccountId account, ModSeq seq) {
        var _ = query(account, List.of(NOTHING), seq, Duration.ZERO);
    }

    /**
     * The response of the index.
     *
     * @param matches for each of the criteria
     * @param upTo the account's last change that the index includes
     */
    record Answer(List<TextMatches> matches, ModSeq upTo) {
        public Answer {
            matches = List.copyOf(matches);
        }
    }

    /** Announces a change of the account. Fails with {@code UNAVAILABLE} if no node receives it. */
    void advance(AccountId account, ModSeq seq);

    /**
     * Requests that the account's index and its copy lose the text of swept mail. Does not wait,
     * and ignores failures: search nodes also check by themselves.
     */
    default void purge(AccountId account) {}

    /** Requests that the index of a deleted account is deleted, in the same way. */
    default void forget(AccountId account) {}
}
