package io.culver.search.index;

import java.io.IOException;
import java.util.List;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/**
 * Lets a message's own document match in place of its pieces, so that queries can be combined
 * although they match in different pieces.
 */
public final class WholeMessages {
    /** The score of a word in a long text: about the least that it has in a short one. */
    private static final float SCORE = 0.1f;

    private WholeMessages() {}

    public static Query of(Query query, IndexSearcher searcher) throws IOException {
        if (searcher.getIndexReader().docFreq(IndexFields.ANY_PIECE) == 0) {
            return query;
        }
        List<BytesRef> ids =
                searcher
                        .search(withPieces(query, Occur.FILTER), new EmailIdCollector.Collectors())
                        .stream()
                        .mapToObj(IndexFields::id)
                        .toList();
        var byPieces = new BoostQuery(new TermInSetQuery(IndexFields.ID, ids), SCORE);
        return new DisjunctionMaxQuery(List.of(withPieces(query, Occur.MUST_NOT), byPieces), 0);
    }

    private static Query withPieces(Query query, Occur pieces) {
        return new BooleanQuery.Builder()
                .add(query, Occur.MUST)
                .add(new TermQuery(IndexFields.ANY_PIECE), pieces)
                .build();
    }
}
