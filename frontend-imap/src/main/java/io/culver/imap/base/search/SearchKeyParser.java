package io.culver.imap.base.search;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.MessageResolver;
import io.culver.imap.protocol.Registry;
import io.culver.imap.protocol.SearchKey;
import io.culver.imap.protocol.SearchKey.Criterion;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.ImapSyntaxException;
import io.culver.imap.wire.MessageSet;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.SearchCriteria;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Parses the keys of one search, within bounds for their number and nesting. RFC 9051 §6.4.4 */
final class SearchKeyParser implements SearchKey.KeyReader {

    /** Some programs write each alternative as {@code (OR (key) (…))}. */
    private static final int GROUPS_PER_KEY = 4;

    private final Registry<SearchKey> searchKeys;
    private boolean showsModSeq;
    private boolean isFuzzy;
    private int count;
    private int groups;
    private int recursion;

    /** The depth of the key that was read last. */
    private int innerDepth;

    SearchKeyParser(Registry<SearchKey> searchKeys) {
        this.searchKeys = searchKeys;
    }

    /** Whether a key parsed so far is MODSEQ. RFC 7162 §3.1.5 */
    boolean showsModSeq() {
        return showsModSeq;
    }

    /** Whether a key parsed so far is FUZZY. RFC 6203 §3 */
    boolean isFuzzy() {
        return isFuzzy;
    }

    /** {@code search-key *(SP search-key)}: a message must match all keys. */
    Criterion readAll(ArgumentReader in) {
        List<Criterion> keys = new ArrayList<>();
        do {
            keys.add(read(in));
        } while (in.accept(' '));
        return keys.size() == 1 ? keys.getFirst() : view -> all(keys, view);
    }

    private static SearchCriteria all(List<Criterion> keys, MessageResolver view) {
        return new SearchCriteria.And(keys.stream().map(key -> key.resolve(view)).toList());
    }

    /**
     * {@code search-key}: a name, a {@code sequence-set}, or keys in parentheses.
     *
     * @throws MailException LIMIT if there are too many keys, or if they are nested too deeply
     */
    @Override
    public Criterion read(ArgumentReader in) {
        require(++recursion <= FrontendLimits.SEARCH_DEPTH);
        Criterion key = isGroupNext(in) ? group(in) : single(in);
        recursion--;
        return key;
    }

    private static boolean isGroupNext(ArgumentReader in) {
        return in.isNext('(') || in.isKeywordNext("OR");
    }

    /**
     * A list of alternatives is a chain of ORs and parentheses, which is read without recursion.
     */
    private Criterion group(ArgumentReader in) {
        Deque<Group> open = new ArrayDeque<>();
        Parsed key = firstKey(in, open);
        while (!open.isEmpty()) {
            Group group = open.getFirst();
            group.keys.add(key);
            key = continues(group, in) ? firstKey(in, open) : open.pop().close();
        }
        innerDepth = key.depth;
        return key.criterion();
    }

    /** Opens groups up to a key that is none. */
    private Parsed firstKey(ArgumentReader in, Deque<Group> open) {
        while (isGroupNext(in)) {
            require(++groups <= GROUPS_PER_KEY * FrontendLimits.SEARCH_KEYS);
            boolean isOr = !in.accept('(') && in.acceptKeyword("OR");
            if (isOr) {
                in.space();
            }
            open.push(new Group(isOr, new ArrayList<>()));
        }
        Criterion key = single(in);
        return new Parsed(List.of(key), innerDepth);
    }

    private Criterion single(ArgumentReader in) {
        require(++count <= FrontendLimits.SEARCH_KEYS);
        innerDepth = 0;
        Criterion key = in.isSetNext() ? numbers(in) : named(in);
        require(++innerDepth <= FrontendLimits.SEARCH_DEPTH);
        return key;
    }

    /** Reads what follows a key of a group. */
    private static boolean continues(Group group, ArgumentReader in) {
        if (group.isOr) {
            if (group.keys.size() == 1) {
                in.space();
            }
            return group.keys.size() == 1;
        }
        if (in.accept(' ')) {
            return true;
        }
        in.closeUncounted();
        return false;
    }

    private static void require(boolean isWithinLimits) {
        if (!isWithinLimits) {
            throw new MailException(MailError.LIMIT, "too many or too deeply nested search keys");
        }
    }

    /** An OR, or keys in parentheses. */
    private record Group(boolean isOr, List<Parsed> keys) {
        Parsed close() {
            int depth = keys.stream().mapToInt(Parsed::depth).max().orElseThrow();
            if (isOr || keys.size() == 1) {
                return new Parsed(
                        keys.stream().flatMap(it -> it.alternatives.stream()).toList(), depth);
            }
            List<Criterion> each = keys.stream().map(Parsed::criterion).toList();
            return new Parsed(List.of(view -> all(each, view)), depth + 1);
        }
    }

    private record Parsed(List<Criterion> alternatives, int depth) {
        Parsed {
            require(depth <= FrontendLimits.SEARCH_DEPTH);
        }

        Criterion criterion() {
            return alternatives.size() == 1
                    ? alternatives.getFirst()
                    : view -> any(alternatives, view);
        }
    }

    /** A balanced tree, which nodes of all versions accept. */
    private static SearchCriteria any(List<Criterion> keys, MessageResolver view) {
        int half = keys.size() / 2;
        return half == 0
                ? keys.getFirst().resolve(view)
                : new SearchCriteria.Or(
                        any(keys.subList(0, half), view),
                        any(keys.subList(half, keys.size()), view));
    }

    /** Message numbers, even in UID SEARCH. RFC 9051 §6.4.9 */
    private static Criterion numbers(ArgumentReader in) {
        MessageSet messages = in.numberSet();
        return view -> new SearchCriteria.InUids(view.resolveExisting(messages));
    }

    private Criterion named(ArgumentReader in) {
        int start = in.offset();
        SearchKey key =
                in.keyword(searchKeys.byName())
                        .orElseThrow(() -> new ImapSyntaxException(start, "search key"));
        showsModSeq |= key.showsModSeq();
        isFuzzy |= key.isFuzzy();
        return key.parse(in, this);
    }
}
