package io.culver.mailbox.grpc;

import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.TextMatches;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** A search service that searches subjects only. It reads them from the store for each query. */
public final class SubjectSearch implements TextSearch {
    private static final int HIGHEST_EMAIL_ID = 500;

    private final Store store;
    public final BlockingQueue<ModSeq> notices = new LinkedBlockingQueue<>();
    public final List<ModSeq> minSeqs = new ArrayList<>();
    public boolean isDown;
    private Optional<IndexedState> lagging = Optional.empty();

    /** The indexed contents, and the last change that they include. */
    private record IndexedState(Set<EmailId> emails, ModSeq upTo) {}

    public SubjectSearch(Store store) {
        this.store = store;
    }

    @Override
    public synchronized Answer query(
            AccountId account,
            List<SearchCriteria> criteria,
            ModSeq minSeq,
            Duration patience,
            Supplier<Optional<TextSearch.Answer>> scan) {
        if (isDown) {
            throw new MailException(MailError.UNAVAILABLE, "search service does not answer");
        }
        minSeqs.add(minSeq);
        Map<EmailId, StoredMeta> metas = metas(account);
        lagging.ifPresent(it -> metas.keySet().retainAll(it.emails()));
        return new Answer(
                criteria.stream()
                        .map(wanted -> TextMatches.unscored(matches(metas, wanted)))
                        .toList(),
                lagging.map(IndexedState::upTo).orElse(minSeq));
    }

    /** Stops indexing after this change, which must be the latest. */
    public synchronized void fallBehind(AccountId account, ModSeq last) {
        lagging = Optional.of(new IndexedState(metas(account).keySet(), last));
    }

    private Map<EmailId, StoredMeta> metas(AccountId account) {
        List<EmailId> all =
                LongStream.rangeClosed(1, HIGHEST_EMAIL_ID).mapToObj(EmailId::new).toList();
        return new HashMap<>(store.messages().get(account, all).found());
    }

    private static Roaring64NavigableMap matches(
            Map<EmailId, StoredMeta> metas, SearchCriteria wanted) {
        if (!(wanted instanceof SearchCriteria.Header(var field, var text))
                || !field.equalsIgnoreCase("subject")) {
            throw new IllegalArgumentException("not about subjects");
        }
        var matches = new Roaring64NavigableMap();
        metas.forEach((email, meta) -> {
            String subject = meta.decode().envelope().subject().map(Object::toString).orElse("");
            if (subject.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT))) {
                matches.addLong(email.value());
            }
        });
        return matches;
    }

    @Override
    public void advance(AccountId account, ModSeq seq) {
        notices.add(seq);
    }
}
