package io.culver.search.query;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.index.Cancellation;
import io.culver.search.index.IndexFields;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.PreparedMail;
import io.culver.search.index.Ranking;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.Terms;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** The index of one account, for tests. */
public final class OneAccount implements AutoCloseable {
    private final AccountId account = new AccountId(new UUID(1, 1));
    private final OpenIndexes indexes;
    private long lastId;
    private long changes;

    public OneAccount(Path directory) {
        this.indexes = new OpenIndexes(IndexSettings.of(directory), Clock.systemUTC());
    }

    /** Adds a message with this header, and returns its email id. */
    long header(MailText.Field... fields) {
        return add(List.of(fields), List.of());
    }

    /** Adds a message with these body texts, and returns its email id. */
    long body(String... texts) {
        return add(List.of(), Arrays.asList(texts));
    }

    long add(List<MailText.Field> header, List<String> body) {
        lastId++;
        add(new MailText(new EmailId(lastId), header, List.of(), body));
        return lastId;
    }

    /** Adds a message, or replaces the one with its email id. */
    public void add(MailText mail) {
        try (var lease = indexes.borrow(account)) {
            lease.index().add(List.of(PreparedMail.of(mail)));
            lease.index().setIndexedSeq(new ModSeq(++changes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The size of the bodies' dictionaries. */
    long terms() {
        try (var lease = indexes.borrow(account)) {
            return lease.index()
                    .read(reader -> {
                        long terms = 0;
                        for (LeafReaderContext leaf : reader.leaves()) {
                            terms += Terms.getTerms(leaf.reader(), IndexFields.BODY_TERMS).size();
                            terms += Terms.getTerms(leaf.reader(), IndexFields.BODY_PAIRS).size();
                        }
                        return terms;
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Long> find(SearchCriteria criteria) {
        return find(criteria, new Cancellation());
    }

    List<Long> find(SearchCriteria criteria, Cancellation cancellation) {
        try (var lease = indexes.borrow(account)) {
            Roaring64NavigableMap found =
                    lease.index()
                            .search(
                                    new CriteriaQueries(cancellation).of(criteria),
                                    Runnable::run,
                                    cancellation);
            return Arrays.stream(found.toArray()).boxed().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The matching messages, the best one first. */
    public List<Long> bestFirst(SearchCriteria criteria) {
        var cancellation = new Cancellation();
        try (var lease = indexes.borrow(account)) {
            Ranking ranking =
                    lease.index()
                            .rank(
                                    new CriteriaQueries(cancellation).of(criteria),
                                    Runnable::run,
                                    cancellation);
            long[] found = ranking.emails().toArray();
            return IntStream.range(0, found.length)
                    .boxed()
                    .sorted(Comparator.comparing(ranking.scores()::get).reversed())
                    .map(place -> found[place])
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        indexes.close();
    }
}
