package io.culver.search.query;

import io.culver.mime.CaseFolding;
import io.culver.model.SearchCriteria;
import io.culver.search.index.IndexFields;
import io.culver.search.index.TextTerms;
import io.culver.search.limits.SearchLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.Query;

/**
 * Fuzzy criteria as Lucene queries: messages that have most words of a text, in other forms or with
 * typing errors, and all messages that the exact search finds. A message scores higher the more of
 * the words it has, the rarer they are elsewhere and the shorter it is. RFC 6203 §3
 */
final class FuzzyQueries {
    /** The weights of header fields; 1 for others. */
    private static final Map<String, Float> WEIGHTS = Map.of("subject", 3f, "from", 2f);

    private FuzzyQueries() {}

    /**
     * Creates the query for a fuzzy key.
     *
     * @param texts the folded forms of its text, of which any may match
     * @param exact the exact query for the same key
     */
    static Query of(
            SearchCriteria.OfText criteria,
            boolean isIsolated,
            List<String> texts,
            Query exact,
            QueryTimeout timeout) {
        Map<String, Float> fields = fields(criteria);
        List<Query> forms = new ArrayList<>();
        for (String text : fields.isEmpty() ? List.<String>of() : texts) {
            List<Query> words = new ArrayList<>();
            TextTerms.eachFuzzyTerm(
                    text,
                    term -> {
                        if (words.size() < SearchLimits.CRITERION_TOKENS) {
                            words.add(new WordQuery(term, fields, isIsolated, timeout));
                        }
                    });
            if (!words.isEmpty()) {
                forms.add(most(words));
            }
        }
        var query = new BooleanQuery.Builder();
        query.add(new ConstantScoreQuery(exact), Occur.SHOULD);
        if (!forms.isEmpty()) {
            query.add(
                    forms.size() == 1 ? forms.getFirst() : new DisjunctionMaxQuery(forms, 0),
                    Occur.SHOULD);
        }
        return query.build();
    }

    /**
     * The index fields to search, with their weights. Empty if the words of the header field are
     * not indexed.
     */
    private static Map<String, Float> fields(SearchCriteria.OfText criteria) {
        Map<String, Float> fields = new HashMap<>();
        switch (criteria) {
            case SearchCriteria.Header(var name, _) -> addHeader(name, fields);
            case SearchCriteria.Body _ -> fields.put(IndexFields.BODY_TERMS, 1f);
            case SearchCriteria.Text _ -> {
                IndexFields.WORD_HEADERS.forEach(name -> addHeader(name, fields));
                fields.put(IndexFields.BODY_TERMS, 1f);
            }
        }
        return fields;
    }

    private static void addHeader(String name, Map<String, Float> fields) {
        IndexFields.headerWords(name)
                .ifPresent(field ->
                        fields.put(field, WEIGHTS.getOrDefault(CaseFolding.fold(name), 1f)));
    }

    /** Requires all of one to three words, and at least three quarters of more. */
    private static Query most(List<Query> words) {
        var most = new BooleanQuery.Builder();
        words.forEach(word -> most.add(word, Occur.SHOULD));
        most.setMinimumNumberShouldMatch(words.size() - words.size() / 4);
        return most.build();
    }
}
