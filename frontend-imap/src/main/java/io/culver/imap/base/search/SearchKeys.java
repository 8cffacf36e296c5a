package io.culver.imap.base.search;

import static io.culver.model.SearchCriteria.DateOf.ARRIVAL;
import static io.culver.model.SearchCriteria.DateOf.SENDING;

import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.MessageResolver;
import io.culver.imap.protocol.SearchKey.Criterion;
import io.culver.imap.protocol.SearchKey.KeyReader;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.MessageSet;
import io.culver.model.Flag;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchCriteria.And;
import io.culver.model.SearchCriteria.Before;
import io.culver.model.SearchCriteria.HasFlag;
import io.culver.model.SearchCriteria.Header;
import io.culver.model.SearchCriteria.InUids;
import io.culver.model.SearchCriteria.Not;
import io.culver.model.SearchCriteria.On;
import io.culver.model.SearchCriteria.Since;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** SEARCH with the keys of IMAP4rev1 and IMAP4rev2. RFC 9051 §6.4.4, RFC 3501 §6.4.4 */
public final class SearchKeys implements Extension {

    /** {@code search-key} RFC 9051 §9, RFC 3501 §9 */
    @Override
    public void extend(Grammar grammar) {
        grammar.command(new Search(grammar));
        flags(grammar);
        texts(grammar);
        datesAndSizes(grammar);
        recent(grammar);
        grammar.searchKey(StandardKey.withoutArguments("ALL", view -> new SearchCriteria.All()))
                .searchKey(new StandardKey("UID", SearchKeys::uids))
                .searchKey(new StandardKey("NOT", SearchKeys::not));
    }

    private static void flags(Grammar grammar) {
        grammar.searchKey(StandardKey.hasFlag("ANSWERED", Flag.ANSWERED))
                .searchKey(StandardKey.hasFlag("DELETED", Flag.DELETED))
                .searchKey(StandardKey.hasFlag("DRAFT", Flag.DRAFT))
                .searchKey(StandardKey.hasFlag("FLAGGED", Flag.FLAGGED))
                .searchKey(StandardKey.hasFlag("SEEN", Flag.SEEN))
                .searchKey(StandardKey.keyword("KEYWORD", HasFlag::new))
                .searchKey(StandardKey.lacksFlag("UNANSWERED", Flag.ANSWERED))
                .searchKey(StandardKey.lacksFlag("UNDELETED", Flag.DELETED))
                .searchKey(StandardKey.lacksFlag("UNDRAFT", Flag.DRAFT))
                .searchKey(StandardKey.lacksFlag("UNFLAGGED", Flag.FLAGGED))
                .searchKey(StandardKey.lacksFlag("UNSEEN", Flag.SEEN))
                .searchKey(StandardKey.keyword("UNKEYWORD", StandardKey::lacks));
    }

    private static void texts(Grammar grammar) {
        Stream.of("BCC", "CC", "FROM", "SUBJECT", "TO")
                .forEach(field -> text(grammar, field, text -> new Header(field, text)));
        text(grammar, "BODY", SearchCriteria.Body::new);
        text(grammar, "TEXT", SearchCriteria.Text::new);
        grammar.searchKey(new StandardKey("HEADER", (in, _) -> header(in, grammar)));
    }

    private static void text(
            Grammar grammar, String name, Function<String, SearchCriteria.OfText> key) {
        grammar.searchKey(StandardKey.text(name, text -> grammar.compared(key.apply(text))));
    }

    private static void datesAndSizes(Grammar grammar) {
        grammar.searchKey(StandardKey.date("BEFORE", Before::new, ARRIVAL))
                .searchKey(StandardKey.date("ON", On::new, ARRIVAL))
                .searchKey(StandardKey.date("SINCE", Since::new, ARRIVAL))
                .searchKey(StandardKey.date("SENTBEFORE", Before::new, SENDING))
                .searchKey(StandardKey.date("SENTON", On::new, SENDING))
                .searchKey(StandardKey.date("SENTSINCE", Since::new, SENDING))
                .searchKey(StandardKey.size("LARGER", SearchCriteria.LargerThan::new))
                .searchKey(StandardKey.size("SMALLER", SearchCriteria.SmallerThan::new));
    }

    /** For IMAP4rev1. IMAP4rev2 has no recent messages: there RECENT finds nothing. */
    private static void recent(Grammar grammar) {
        grammar.searchKey(StandardKey.withoutArguments("RECENT", SearchKeys::isRecent))
                .searchKey(StandardKey.withoutArguments("OLD", view -> new Not(isRecent(view))))
                .searchKey(
                        StandardKey.withoutArguments(
                                "NEW",
                                view ->
                                        new And(
                                                List.of(
                                                        isRecent(view),
                                                        StandardKey.lacks(Flag.SEEN)))));
    }

    private static SearchCriteria isRecent(MessageResolver view) {
        return new InUids(view.recentUids());
    }

    /** {@code "UID" SP sequence-set} */
    private static Criterion uids(ArgumentReader in, KeyReader keys) {
        MessageSet messages = in.space().uidSet();
        return view -> new InUids(view.resolveExisting(messages));
    }

    /** {@code "NOT" SP search-key} */
    private static Criterion not(ArgumentReader in, KeyReader keys) {
        Criterion key = keys.read(in.space());
        return view -> new Not(key.resolve(view));
    }

    /** {@code "HEADER" SP header-fld-name SP astring} */
    private static Criterion header(ArgumentReader in, Grammar grammar) {
        String field = in.space().astring();
        String text = in.space().anyText();
        SearchCriteria criteria = grammar.compared(new Header(field, text));
        return view -> criteria;
    }
}
