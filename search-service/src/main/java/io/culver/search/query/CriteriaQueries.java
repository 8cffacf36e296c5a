package io.culver.search.query;

import io.culver.mime.CaseFolding;
import io.culver.mime.LinkTokens;
import io.culver.mime.Spellings;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.SearchCriteria;
import io.culver.search.index.IndexFields;
import io.culver.search.limits.SearchLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.index.QueryTimeout;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;

/**
 * Maps search keys to Lucene queries. Except for fuzzy keys, a message matches if it contains the
 * text, both folded by {@link CaseFolding}. RFC 9051 §6.4.4
 */
public final class CriteriaQueries {
    private static final BytesRef ANY_NAME = new BytesRef();

    private final QueryTimeout timeout;

    /**
     * Creates queries that fail with {@link io.culver.search.index.CancelledException} once the
     * timeout fires.
     */
    public CriteriaQueries(QueryTimeout timeout) {
        this.timeout = timeout;
    }

    /**
     * The query for a key that searches text. Only the scores of fuzzy keys mean anything.
     *
     * @throws MailException INVALID for any other key, LIMIT if the text is too long
     */
    public Query of(SearchCriteria criteria) {
        return switch (criteria) {
            case SearchCriteria.Header(var field, var text) -> exact(text, it -> header(field, it));
            case SearchCriteria.Body(var text) -> exact(text, this::body);
            case SearchCriteria.Text(var text) -> exact(text, this::text);
            case SearchCriteria.Fuzzy(var wanted, var isIsolated) ->
                    FuzzyQueries.of(
                            wanted, isIsolated, fuzzyForms(wanted.text()), of(wanted), timeout);
            // The mailbox service evaluates these, and combines them with our results.
            case SearchCriteria.Casemap _,
                    SearchCriteria.All _,
                    SearchCriteria.HasFlag _,
                    SearchCriteria.InUids _,
                    SearchCriteria.LargerThan _,
                    SearchCriteria.SmallerThan _,
                    SearchCriteria.Before _,
                    SearchCriteria.On _,
                    SearchCriteria.Since _,
                    SearchCriteria.HasEmail _,
                    SearchCriteria.InThread _,
                    SearchCriteria.ReceivedUntil _,
                    SearchCriteria.ReceivedFrom _,
                    SearchCriteria.ChangedSince _,
                    SearchCriteria.Not _,
                    SearchCriteria.Or _,
                    SearchCriteria.And _ ->
                    throw new MailException(MailError.INVALID, "Not a search for text");
        };
    }

    /** Also finds the text in messages that an earlier version indexed, as that one found it. */
    private static Query exact(String text, Function<String, Query> query) {
        List<Query> forms =
                Stream.of(folded(text), CaseFolding.foldCase(text), CaseFolding.foldAsEarlier(text))
                        .distinct()
                        .map(query)
                        .toList();
        return forms.size() == 1 ? forms.getFirst() : anyOf(forms);
    }

    /**
     * The words of a text: as they are indexed, with the spaces that it has, and as 0.6 has indexed
     * them.
     */
    private static List<String> fuzzyForms(String text) {
        String folded = folded(text);
        String earlier = CaseFolding.foldCase(text);
        String spaced =
                Stream.of(earlier.split(" ", -1))
                        .map(Spellings::fold)
                        .collect(Collectors.joining(" "));
        return Stream.of(folded, spaced, earlier).distinct().toList();
    }

    private static String folded(String text) {
        if (text.length() > SearchLimits.CRITERION_CHARS) {
            throw SearchLimits.Exceeded.CRITERION_CHARS.refusal();
        }
        return CaseFolding.foldWanted(text);
    }

    private Query header(String name, String text) {
        if (text.isEmpty()) {
            return new TermQuery(new Term(IndexFields.HEADER_NAME, CaseFolding.fold(name)));
        }
        if (CaseFolding.fold(name).contains(":")) {
            // No field name has a colon, but a header line could begin with this text.
            return new MatchNoDocsQuery("not a field name");
        }
        return anyOf(lines(IndexFields.headerPrefix(name), text));
    }

    private List<Query> lines(BytesRef prefix, String text) {
        var needle = new OctetSearch(new BytesRef(text));
        return List.of(
                new TermScan(IndexFields.HEADER, prefix, needle, timeout),
                new LongHeaderScan(prefix, needle, timeout));
    }

    private Query body(String text) {
        if (text.isEmpty()) {
            return MatchAllDocsQuery.INSTANCE;
        }
        List<Query> forms =
                LinkTokens.forms(text).stream()
                        .<Query>map(it -> new BodyQuery(it, timeout))
                        .toList();
        return forms.size() == 1 ? forms.getFirst() : anyOf(forms);
    }

    private Query text(String text) {
        if (text.isEmpty()) {
            return MatchAllDocsQuery.INSTANCE;
        }
        List<Query> anywhere = new ArrayList<>(lines(ANY_NAME, text));
        anywhere.add(body(text));
        return anyOf(anywhere);
    }

    private static Query anyOf(List<Query> queries) {
        var any = new BooleanQuery.Builder();
        queries.forEach(query -> any.add(query, Occur.SHOULD));
        return any.build();
    }
}
