package io.culver.search.query;

import io.culver.search.index.CancelledException;
import io.culver.search.index.WholeMessages;
import io.culver.search.language.WordForms;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.SynonymQuery;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.automaton.CompiledAutomaton;

/**
 * Messages that have a word in any of its forms, or a similar word, in one of several fields. The
 * forms and similar words are looked up in the fields' dictionaries. For scores, they count as a
 * single term, which is as frequent as the most frequent of them. RFC 6203 §3
 */
final class WordQuery extends Query {
    /** The weight of a word that is only similar to the searched one. */
    private static final float SIMILAR_WEIGHT = 0.5f;

    /** The weight of further fields that have the word, beside the field with the best score. */
    private static final float OTHER_FIELDS_WEIGHT = 0.1f;

    /** How often a scan checks whether it was cancelled. */
    private static final int TERMS_PER_CHECK = 1 << 12;

    private final String word;
    private final Map<String, Float> fields;
    private final boolean isIsolated;
    private final QueryTimeout timeout;

    /**
     * @param word case-folded; {@link WordForms#isWord} is true for it
     * @param fields the fields to search, and the weight of each
     */
    WordQuery(String word, Map<String, Float> fields, boolean isIsolated, QueryTimeout timeout) {
        this.isIsolated = isIsolated;
        this.word = word;
        this.fields = fields;
        this.timeout = timeout;
    }

    @Override
    public Query rewrite(IndexSearcher searcher) throws IOException {
        var variants = new WordVariants(word);
        List<Query> anyField = new ArrayList<>();
        for (Map.Entry<String, Float> field : fields.entrySet()) {
            Terms dictionary = MultiTerms.getTerms(searcher.getIndexReader(), field.getKey());
            if (dictionary != null) {
                Query query =
                        isIsolated
                                ? isolated(field.getKey(), variants, dictionary)
                                : in(field.getKey(), variants, dictionary);
                anyField.add(new BoostQuery(query, field.getValue()));
            }
        }
        return WholeMessages.of(new DisjunctionMaxQuery(anyField, OTHER_FIELDS_WEIGHT), searcher);
    }

    private Query in(String field, WordVariants variants, Terms dictionary) throws IOException {
        List<Variant> forms = forms(variants, dictionary);
        List<Variant> similar = similar(variants, dictionary, forms);
        if (similar.isEmpty()) {
            return forms.isEmpty() ? new MatchNoDocsQuery("no such word") : anyOf(field, forms);
        }
        if (forms.isEmpty()) {
            return new BoostQuery(anyOf(field, similar), SIMILAR_WEIGHT);
        }
        List<Variant> all = new ArrayList<>(forms);
        all.addAll(similar);
        return new DisjunctionMaxQuery(
                List.of(anyOf(field, forms), new BoostQuery(anyOf(field, all), SIMILAR_WEIGHT)), 0);
    }

    /**
     * For a user who may not read all messages of the index. How many of them have a word must
     * change neither its weight nor whether it is among the variants.
     */
    private Query isolated(String field, WordVariants variants, Terms dictionary)
            throws IOException {
        List<BytesRef> forms = all(variants.formCandidates(), dictionary, variants::isForm);
        List<BytesRef> similar =
                variants.similar().isEmpty()
                        ? List.of()
                        : all(
                                variants.similar().get(),
                                dictionary,
                                it -> WordForms.isWord(it.utf8ToString()));
        return new DisjunctionMaxQuery(
                List.of(
                        new ConstantScoreQuery(new TermInSetQuery(field, forms)),
                        new BoostQuery(
                                new ConstantScoreQuery(new TermInSetQuery(field, similar)),
                                SIMILAR_WEIGHT)),
                0);
    }

    private List<BytesRef> all(
            CompiledAutomaton candidates, Terms dictionary, Predicate<BytesRef> isWanted)
            throws IOException {
        List<BytesRef> found = new ArrayList<>();
        TermsEnum terms = candidates.getTermsEnum(dictionary);
        for (int seen = 1; terms.next() != null; seen++) {
            checkCancelled(seen);
            BytesRef term = BytesRef.deepCopyOf(terms.term());
            if (isWanted.test(term)) {
                found.add(term);
            }
        }
        return found;
    }

    private static Query anyOf(String field, List<Variant> variants) {
        var any = new SynonymQuery.Builder(field);
        variants.forEach(it -> any.addTerm(new Term(field, it.term()), it.similarity()));
        return any.build();
    }

    private List<Variant> forms(WordVariants variants, Terms dictionary) throws IOException {
        var candidates = new Best(SearchLimits.FUZZY_FORMS, Variant.BY_MESSAGES);
        TermsEnum terms = variants.formCandidates().getTermsEnum(dictionary);
        for (int seen = 1; terms.next() != null; seen++) {
            checkCancelled(seen);
            candidates.add(terms, 1);
        }
        return candidates.all().stream().filter(it -> variants.isForm(it.term())).toList();
    }

    private List<Variant> similar(WordVariants variants, Terms dictionary, List<Variant> forms)
            throws IOException {
        if (variants.similar().isEmpty()) {
            return List.of();
        }
        Set<BytesRef> known = new HashSet<>();
        forms.forEach(it -> known.add(it.term()));
        var mostSimilar = new Best(SearchLimits.FUZZY_SIMILAR, Variant.BY_SIMILARITY);
        TermsEnum terms = variants.similar().get().getTermsEnum(dictionary);
        for (int seen = 1; terms.next() != null; seen++) {
            checkCancelled(seen);
            BytesRef term = terms.term();
            if (!known.contains(term) && WordForms.isWord(term.utf8ToString())) {
                mostSimilar.add(terms, variants.similarity(term));
            }
        }
        return mostSimilar.all();
    }

    private void checkCancelled(int seen) {
        if (seen % TERMS_PER_CHECK == 0 && timeout.shouldExit()) {
            throw new CancelledException();
        }
    }

    @Override
    public void visit(QueryVisitor visitor) {
        visitor.visitLeaf(this);
    }

    @Override
    public String toString(String field) {
        return fields.keySet() + ":~" + word;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WordQuery that
                && word.equals(that.word)
                && fields.equals(that.fields)
                && isIsolated == that.isIsolated;
    }

    @Override
    public int hashCode() {
        return Objects.hash(word, fields, isIsolated);
    }

    /**
     * A word of the dictionary.
     *
     * @param similarity to the searched word, at most 1
     * @param messages how many messages have it
     */
    private record Variant(BytesRef term, float similarity, int messages) {
        static final Comparator<Variant> BY_MESSAGES = Comparator.comparingInt(Variant::messages);
        static final Comparator<Variant> BY_SIMILARITY =
                Comparator.comparingDouble(Variant::similarity).thenComparing(BY_MESSAGES);
    }

    /** The best {@code most} of the words that were added. */
    private static final class Best {
        private final int most;
        private final PriorityQueue<Variant> variants;

        Best(int most, Comparator<Variant> worstFirst) {
            this.most = most;
            this.variants = new PriorityQueue<>(worstFirst);
        }

        void add(TermsEnum term, float similarity) throws IOException {
            variants.add(new Variant(BytesRef.deepCopyOf(term.term()), similarity, term.docFreq()));
            if (variants.size() > most) {
                variants.remove();
            }
        }

        List<Variant> all() {
            return List.copyOf(variants);
        }
    }
}
