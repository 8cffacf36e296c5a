package io.culver.search.query;

import io.culver.search.index.IndexFields;
import io.culver.search.index.PairTerms;
import io.culver.search.index.TextTerms;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/**
 * Messages whose body contains a text, also within words. Terms select the candidates, and {@link
 * BodyScan} reads their text where terms do not decide. The package's description has a worked
 * example.
 */
final class BodyQuery extends Query {
    /** Reading this many terms of the dictionary takes about as long as reading one body. */
    private static final int TERMS_PER_BODY = 1_000;

    /** So few candidates are read in a millisecond, however small the dictionary is. */
    private static final int FEW = 20;

    private static final String ANY = "";

    private final String text;
    private final QueryTimeout timeout;
    private final List<QueryToken> tokens;

    /** Terms that a body must have: one lookup each. */
    private final List<Term> terms = new ArrayList<>();

    /** Prefixes that a term of the body must have: these read a range of the dictionary. */
    private final List<TermScan> prefixes = new ArrayList<>();

    /** Conditions on a term of the body that read the whole dictionary. */
    private final List<TermScan> dictionaryScans = new ArrayList<>();

    private final List<WordPair> pairs = new ArrayList<>();

    /**
     * @param text case-folded, not empty
     */
    BodyQuery(String text, QueryTimeout timeout) {
        this.text = text;
        this.timeout = timeout;
        this.tokens = QueryToken.of(text);
        tokens.stream()
                // The longest are the rarest.
                .sorted(Comparator.comparingInt((QueryToken it) -> it.text().length()).reversed())
                .limit(SearchLimits.CRITERION_TOKENS)
                .forEach(this::require);
        for (int i = 1; i < Math.min(tokens.size(), SearchLimits.CRITERION_TOKENS); i++) {
            QueryToken first = tokens.get(i - 1);
            QueryToken second = tokens.get(i);
            if (PairTerms.arePair(first.token(), second.token())) {
                pairs.add(new WordPair(first, second));
            }
        }
    }

    private void require(QueryToken token) {
        switch (token.token().kind()) {
            case WORD -> requireWord(token);
            case OTHER -> requireBigrams(token);
        }
    }

    private void requireWord(QueryToken token) {
        String word = token.text();
        if (word.length() > TextTerms.WORD_MAX) { // indexed in pieces
            int half = Character.isLowSurrogate(word.charAt(TextTerms.WORD_MAX)) ? 1 : 0;
            scanWords(contains(word.substring(0, TextTerms.WORD_MAX - half)));
            return;
        }
        switch (token.match()) {
            case EQUAL -> terms.add(term(word));
            case PREFIX -> prefixes.add(scan(word, contains(ANY)));
            case SUFFIX -> scanWords(new TermMatcher.EndsWith(new BytesRef(word)));
            case SUBSTRING -> scanWords(contains(word));
        }
    }

    private void scanWords(TermMatcher matcher) {
        dictionaryScans.add(TermScan.ofWords(matcher, timeout));
    }

    private void requireBigrams(QueryToken token) {
        int length = token.token().length();
        if (length == 1 && token.match() != QueryToken.Match.EQUAL) {
            dictionaryScans.add(scan(ANY, contains(token.text())));
        } else {
            int most = Math.min(length, SearchLimits.CRITERION_TOKENS);
            int end = token.text().offsetByCodePoints(0, most);
            TextTerms.eachBigram(token.text().substring(0, end), bigram -> terms.add(term(bigram)));
        }
    }

    private static TermMatcher contains(String part) {
        return new OctetSearch(new BytesRef(part));
    }

    private TermScan scan(String prefix, TermMatcher matcher) {
        return new TermScan(IndexFields.BODY_TERMS, new BytesRef(prefix), matcher, timeout);
    }

    private static Term term(String text) {
        return new Term(IndexFields.BODY_TERMS, text);
    }

    @Override
    public Query rewrite(IndexSearcher searcher) throws IOException {
        IndexReader index = searcher.getIndexReader();
        if (text.length() <= SearchLimits.PIECE_OVERLAP
                || index.docFreq(IndexFields.ANY_PIECE) == 0) {
            return byTerms(searcher);
        }
        int end = SearchLimits.PIECE_OVERLAP;
        String beginning =
                text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end);
        var spanning =
                new BooleanQuery.Builder()
                        .add(new TermQuery(IndexFields.ANY_PIECE), Occur.FILTER)
                        .add(new BodyQuery(beginning, timeout), Occur.FILTER)
                        .add(new SpanningScan(index, new BytesRef(text), timeout), Occur.FILTER);
        return new BooleanQuery.Builder()
                .add(byTerms(searcher), Occur.SHOULD)
                .add(spanning.build(), Occur.SHOULD)
                .build();
    }

    /** Chooses the conditions by how many candidates this index has for each. */
    private Query byTerms(IndexSearcher searcher) throws IOException {
        var query = new BooleanQuery.Builder();
        terms.forEach(term -> query.add(new TermQuery(term), Occur.FILTER));
        prefixes.forEach(scan -> query.add(scan, Occur.FILTER));
        pairs.forEach(
                pair -> pair.candidates(timeout).ifPresent(it -> query.add(it, Occur.FILTER)));
        if (!hasFewCandidates(searcher.getIndexReader())) {
            dictionaryScans.forEach(scan -> query.add(scan, Occur.FILTER));
        }
        if (isDecidedByTerms()) {
            return query.build();
        }
        query.add(new BodyScan(text, timeout), Occur.FILTER);
        return decidedByPair().map(decided -> either(decided, query)).orElseGet(query::build);
    }

    /** Whether the bodies with the terms of the only token are exactly those with the text. */
    private boolean isDecidedByTerms() {
        return tokens.size() == 1
                && tokens.getFirst().match() == QueryToken.Match.SUBSTRING
                && switch (tokens.getFirst().token().kind()) {
                    case WORD -> text.length() <= TextTerms.WORD_MAX;
                    case OTHER -> tokens.getFirst().token().length() <= 2;
                };
    }

    /** The bodies that match a text of two short words by their terms alone. */
    private Optional<TermScan> decidedByPair() {
        boolean isPair =
                tokens.size() == 2
                        && pairs.size() == 1
                        && tokens.getFirst().match() == QueryToken.Match.SUFFIX
                        && tokens.getLast().match() == QueryToken.Match.PREFIX;
        return isPair ? pairs.getFirst().inShortWords(timeout) : Optional.empty();
    }

    /** Combines the queries so that bodies that match by their terms are not scanned. */
    private static Query either(Query decided, BooleanQuery.Builder others) {
        others.add(decided, Occur.MUST_NOT);
        return new BooleanQuery.Builder()
                .add(decided, Occur.SHOULD)
                .add(others.build(), Occur.SHOULD)
                .build();
    }

    /** Whether reading the whole dictionary would cost more than reading the candidates' text. */
    private boolean hasFewCandidates(IndexReader reader) throws IOException {
        int few = Math.clamp(dictionarySize(reader) / TERMS_PER_BODY, FEW, Integer.MAX_VALUE / 2);
        for (Term term : terms) {
            if (reader.docFreq(term) <= few) {
                return true;
            }
        }
        for (TermScan prefix : prefixes) {
            if (prefix.hasAtMost(few, reader)) {
                return true;
            }
        }
        for (WordPair pair : pairs) {
            if (pair.hasAtMost(few, reader, timeout)) {
                return true;
            }
        }
        return false;
    }

    private static long dictionarySize(IndexReader reader) throws IOException {
        long size = 0;
        for (LeafReaderContext segment : reader.leaves()) {
            size += Terms.getTerms(segment.reader(), IndexFields.BODY_TERMS).size();
        }
        return size;
    }

    @Override
    public void visit(QueryVisitor visitor) {
        visitor.visitLeaf(this);
    }

    @Override
    public String toString(String field) {
        return IndexFields.BODY + ":…";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BodyQuery that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
