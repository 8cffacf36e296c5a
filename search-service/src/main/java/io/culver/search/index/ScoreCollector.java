package io.culver.search.index;

import java.io.IOException;
import java.util.Collection;
import java.util.TreeMap;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.CollectorManager;
import org.apache.lucene.search.Scorable;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.SimpleCollector;

/** Collects the email ids and scores of matching documents. */
final class ScoreCollector extends SimpleCollector {
    private final TreeMap<Long, Float> found = new TreeMap<>();
    private NumericDocValues ids = DocValues.emptyNumeric();
    private Scorable scorer = new Unscored();

    @Override
    protected void doSetNextReader(LeafReaderContext context) throws IOException {
        ids = DocValues.getNumeric(context.reader(), IndexFields.EMAIL_ID);
    }

    @Override
    public void setScorer(Scorable scorer) {
        this.scorer = scorer;
    }

    @Override
    public void collect(int doc) throws IOException {
        if (ids.advanceExact(doc)) {
            found.merge(ids.longValue(), scorer.score(), Math::max); // pieces share their id
        }
    }

    @Override
    public ScoreMode scoreMode() {
        return ScoreMode.COMPLETE;
    }

    /** Stands in until Lucene sets the first scorer. */
    private static final class Unscored extends Scorable {
        @Override
        public float score() {
            return 0;
        }
    }

    /** Creates a collector for each segment, and joins their results. */
    static final class Collectors implements CollectorManager<ScoreCollector, Ranking> {
        @Override
        public ScoreCollector newCollector() {
            return new ScoreCollector();
        }

        @Override
        public Ranking reduce(Collection<ScoreCollector> collectors) {
            var all = new TreeMap<Long, Float>();
            for (ScoreCollector collector : collectors) {
                collector.found.forEach((email, score) -> all.merge(email, score, Math::max));
            }
            return Ranking.of(all);
        }
    }
}
