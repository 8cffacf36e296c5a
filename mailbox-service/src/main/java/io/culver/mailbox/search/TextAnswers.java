package io.culver.mailbox.search;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.TextMatches;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.search.TextScan.Purpose;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Matches criteria about text. The search index answers them. Messages that it does not include yet
 * are scanned, unless there are so many that waiting for the index is faster. A result is complete,
 * or the call is refused.
 */
public final class TextAnswers {
    private final AccountOwners owners;
    private final TextSearch index;
    private final TextScan scan;
    private final CasemapMatches casemap;

    /** Hashes of searches. If two are equal, one merely waits for the index instead of scanning. */
    private final Cache<Integer, Boolean> failedScans =
            Caffeine.newBuilder()
                    .maximumSize(TextSearchLimits.FAILED_SCANS)
                    .expireAfterWrite(TextSearchLimits.FAILED_SCAN_KEPT)
                    .executor(Runnable::run)
                    .build();

    public TextAnswers(AccountOwners owners, TextSearch index, TextScan scan) {
        this.owners = owners;
        this.index = new SameLifeSearch(index, owners);
        this.scan = scan;
        this.casemap = new CasemapMatches(scan);
    }

    /**
     * For each text the matching contents, complete at least for the candidates. Fails with {@code
     * UNAVAILABLE} if neither the index nor a scan can answer.
     *
     * @param candidates the messages that can be in the result of the search; no others need be
     *     matched
     * @param minSeq the result includes every change up to this one
     */
    List<TextMatches> match(
            AccountId account, List<SearchCriteria> texts, Candidates candidates, ModSeq minSeq) {
        Instant deadline = scan.deadline();
        List<SearchCriteria> indexed = texts.stream().map(CasemapMatches::indexed).toList();
        List<TextMatches> found =
                new ArrayList<>(matchIndexed(account, indexed, candidates, minSeq));
        for (int i = 0; i < texts.size(); i++) {
            if (texts.get(i) instanceof SearchCriteria.Casemap(var wanted)
                    && !wanted.text().isEmpty()) {
                Roaring64NavigableMap emails = found.get(i).emails();
                List<EmailId> selected =
                        candidates.emails().stream()
                                .filter(it -> emails.contains(it.value()))
                                .toList();
                found.set(
                        i,
                        casemap.decide(
                                account,
                                wanted,
                                selected,
                                deadline,
                                it ->
                                        matchIndexed(account, List.of(it), candidates, minSeq)
                                                .getFirst()));
            }
        }
        return found;
    }

    /**
     * Asks the index, and scans messages where that is faster than waiting for it.
     *
     * <pre>
     * the index            a scan of what it lacks       result
     * is up to date        -                             its answer
     * lags or is down      is impossible or too large    wait for the index
     * is down or late      is possible                   scan all candidates
     * lags                 is shorter than the wait      its answer and the scan
     * lags                 is longer than the wait       ask again, and wait that long
     * </pre>
     */
    private List<TextMatches> matchIndexed(
            AccountId account, List<SearchCriteria> texts, Candidates candidates, ModSeq minSeq) {
        if (!scan.canScan(texts, 0)) {
            return index.query(account, texts, minSeq, Duration.ZERO).matches();
        }
        Duration patience = TextSearchLimits.INDEX_PATIENCE_LEAST;
        while (true) {
            TextSearch.Answer answer;
            try {
                answer =
                        index.query(
                                account,
                                texts,
                                minSeq,
                                patience,
                                () -> scanned(account, texts, candidates, minSeq));
            } catch (MailException refusal) {
                refusal.rethrowUnless(MailError.UNAVAILABLE);
                return scan.canScan(texts, candidates.count())
                                && !refusal.has(Cause.INDEX_NOT_READY)
                        ? scan.scan(account, texts, candidates.emails())
                        : index.query(account, texts, minSeq, Duration.ZERO).matches();
            }
            if (!minSeq.isAfter(answer.upTo())) {
                return answer.matches();
            }
            List<EmailId> rest = unindexed(account, candidates, answer.upTo());
            if (rest.isEmpty()) {
                return answer.matches();
            }
            Duration scanTime =
                    TextSearchLimits.INDEX_PATIENCE_PER_MESSAGE.multipliedBy(rest.size());
            if (!scan.canScan(texts, rest.size())) {
                return index.query(account, texts, minSeq, Duration.ZERO).matches();
            }
            if (scanTime.compareTo(patience) <= 0) {
                return joined(account, texts, answer.matches(), rest, minSeq);
            }
            patience = scanTime;
        }
    }

    /** The answer by a scan of all candidates; empty if that is impossible or too expensive. */
    private Optional<TextSearch.Answer> scanned(
            AccountId account, List<SearchCriteria> texts, Candidates candidates, ModSeq minSeq) {
        if (!scan.canScan(texts, candidates.count())) {
            return Optional.empty();
        }
        try {
            List<TextMatches> found = scan.scan(account, texts, candidates.emails(), Purpose.HEDGE);
            return Optional.of(new TextSearch.Answer(found, minSeq));
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.UNAVAILABLE);
            return Optional.empty();
        }
    }

    /** The candidates that the index does not include yet. */
    private List<EmailId> unindexed(AccountId account, Candidates candidates, ModSeq indexed) {
        List<EmailId> maybe = candidates.maybeAddedAfter(indexed);
        if (maybe.isEmpty()) {
            return maybe;
        }
        NewContents added = owners.owner(account).changes().contentsToSearch(indexed);
        return maybe.stream().filter(it -> added.emails().contains(it.value())).toList();
    }

    /** Scans the contents that are missing in the response of the index. */
    private List<TextMatches> joined(
            AccountId account,
            List<SearchCriteria> texts,
            List<TextMatches> indexed,
            List<EmailId> rest,
            ModSeq minSeq) {
        int search = Objects.hash(account, texts, rest.size());
        if (failedScans.getIfPresent(search) == null) {
            try {
                return joined(indexed, scan.scan(account, texts, rest, Purpose.NEW_MAIL));
            } catch (MailException refusal) {
                refusal.rethrowUnless(MailError.UNAVAILABLE);
                failedScans.put(search, true);
            }
        }
        return index.query(account, texts, minSeq, Duration.ZERO).matches();
    }

    private static List<TextMatches> joined(List<TextMatches> index, List<TextMatches> scanned) {
        List<TextMatches> joined = new ArrayList<>();
        for (int i = 0; i < index.size(); i++) {
            var emails = new Roaring64NavigableMap();
            emails.or(index.get(i).emails());
            emails.or(scanned.get(i).emails());
            joined.add(TextMatches.unscored(emails));
        }
        return joined;
    }
}
