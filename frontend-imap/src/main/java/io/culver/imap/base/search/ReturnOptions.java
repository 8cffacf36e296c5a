package io.culver.imap.base.search;

import io.culver.imap.protocol.FetchItem;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.PartialRange;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The return options of a search. {@code search-return-opts} RFC 9051 §6.4.4, RFC 4731 §3.1, RFC
 * 5182 §2.4, RFC 9394 §3.1
 *
 * @param items the data that ESEARCH returns
 * @param page the page of the result to return as well (PARTIAL)
 * @param saves whether {@code $} refers to the result afterwards (SAVE)
 * @param updates whether the server keeps the client's result up to date (UPDATE). RFC 5267 §4.3
 * @param newMessageItems the FETCH items to send for new messages in the result. RFC 5465 §7
 */
public record ReturnOptions(
        Set<Item> items,
        Optional<PartialRange> page,
        boolean saves,
        boolean updates,
        List<FetchItem.Attribute> newMessageItems) {

    /** {@code search-return-data}, in the order of the response: short items first. */
    public enum Item {
        MIN,
        MAX,
        COUNT,
        ALL,
        /** RFC 6203 §4 */
        RELEVANCY
    }

    public static final ReturnOptions ALL =
            new ReturnOptions(EnumSet.of(Item.ALL), Optional.empty(), false, false, List.of());

    public ReturnOptions {
        items = Collections.unmodifiableSet(items.isEmpty() ? Set.of() : EnumSet.copyOf(items));
        newMessageItems = List.copyOf(newMessageItems);
    }

    /**
     * {@code [search-return-opts SP]}: empty if the client did not send RETURN.
     *
     * @param grammar defines the FETCH items that UPDATE may name
     */
    public static Optional<ReturnOptions> accept(ArgumentReader in, Grammar grammar) {
        if (!in.acceptKeyword("RETURN")) {
            return Optional.empty();
        }
        ReturnOptions options = parse(in.space(), grammar);
        in.space();
        return Optional.of(options);
    }

    /** {@code "(" [search-return-opt *(SP search-return-opt)] ")"}: an empty list means ALL. */
    private static ReturnOptions parse(ArgumentReader in, Grammar grammar) {
        Parser parser = new Parser(grammar);
        var _ = in.list(() -> parser.take(in));
        return parser.options(in);
    }

    /** Collects the options one by one. */
    private static final class Parser {
        private final Grammar grammar;
        private final Set<Item> items = EnumSet.noneOf(Item.class);
        private Optional<PartialRange> page = Optional.empty();
        private boolean saves;
        private boolean updates;
        private List<FetchItem.Attribute> newMessageItems = List.of();

        Parser(Grammar grammar) {
            this.grammar = grammar;
        }

        Parser take(ArgumentReader in) {
            if (in.acceptKeyword("SAVE")) {
                saves = true;
            } else if (in.acceptKeyword("UPDATE")) {
                updates = true;
                if (in.isAfterSpace('(')) {
                    newMessageItems = grammar.unsolicitedFetch().parseAttributes(in.space());
                }
            } else if (in.acceptKeyword("CONTEXT")) {
                return this; // a hint that a server may ignore: RFC 5267 §4.2
            } else if (page.isEmpty() && in.acceptKeyword("PARTIAL")) {
                page = Optional.of(PartialRange.parse(in.space()));
            } else {
                items.add(item(in));
            }
            return this;
        }

        private static Item item(ArgumentReader in) {
            for (Item item : Item.values()) {
                if (in.acceptKeyword(item.name())) {
                    return item;
                }
            }
            throw in.error("MIN, MAX, COUNT, ALL, RELEVANCY, SAVE, UPDATE, CONTEXT or one PARTIAL");
        }

        ReturnOptions options(ArgumentReader in) {
            if (page.isPresent() && items.contains(Item.ALL)) {
                throw in.error("not both ALL and PARTIAL");
            }
            return items.isEmpty() && page.isEmpty() && !saves && !updates
                    ? ALL
                    : new ReturnOptions(items, page, saves, updates, newMessageItems);
        }
    }

    /** Returns a fetcher that sends the requested items for messages that arrive from now on. */
    public NewResultsFetcher newResults(MailboxView view) {
        return new NewResultsFetcher(newMessageItems, view);
    }

    boolean returnsRelevancy() {
        return items.contains(Item.RELEVANCY);
    }

    /** Whether the client expects an ESEARCH response: not if it requested SAVE only. */
    public boolean hasResponse() {
        return !saves || updates || returnsData();
    }

    private boolean returnsData() {
        return !items.isEmpty() || page.isPresent();
    }

    /**
     * The messages that {@code $} refers to afterwards: if the client requested only MIN, MAX or
     * PARTIAL, the returned messages; otherwise all. RFC 9051 §6.4.4.1
     */
    public UidSet saved(UidSet found) {
        UidSet paged = page.map(it -> it.of(found)).orElse(UidSet.EMPTY);
        return savesAll() ? found : ends(found.first(), found.last()).union(paged);
    }

    /**
     * As {@link #saved(UidSet)}, for a SORT: MIN and MAX are the first and the last in its order.
     */
    public UidSet saved(List<Uid> found) {
        if (savesAll()) {
            return UidSet.copyOf(found);
        }
        if (found.isEmpty()) {
            return UidSet.EMPTY;
        }
        UidSet.Builder paged = UidSet.builder();
        page.ifPresent(it -> it.of(found).forEach(paged::add));
        return ends(Optional.of(found.getFirst()), Optional.of(found.getLast()))
                .union(paged.build());
    }

    private boolean savesAll() {
        return !returnsData()
                || items.contains(Item.ALL)
                || items.contains(Item.COUNT)
                || returnsRelevancy();
    }

    private UidSet ends(Optional<Uid> min, Optional<Uid> max) {
        UidSet.Builder saved = UidSet.builder();
        min.filter(_ -> items.contains(Item.MIN)).ifPresent(saved::add);
        max.filter(_ -> items.contains(Item.MAX)).ifPresent(saved::add);
        return saved.build();
    }
}
