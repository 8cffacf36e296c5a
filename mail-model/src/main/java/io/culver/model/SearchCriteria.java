package io.culver.model;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The criteria of a SEARCH. Message numbers and \Recent, which only the session knows, are replaced
 * by UIDs. RFC 9051 §6.4.4
 */
public sealed interface SearchCriteria {
    record All() implements SearchCriteria {}

    record HasFlag(Flag flag) implements SearchCriteria {}

    record InUids(UidSet uids) implements SearchCriteria {}

    /** {@code LARGER}: has more octets than this. */
    record LargerThan(DataSize size) implements SearchCriteria {}

    /** {@code SMALLER}: has fewer octets than this. */
    record SmallerThan(DataSize size) implements SearchCriteria {}

    /** {@code BEFORE}, {@code SENTBEFORE}, {@code SAVEDBEFORE}: on an earlier day. */
    record Before(DateOf of, LocalDate date) implements SearchCriteria {}

    /** {@code ON}, {@code SENTON}, {@code SAVEDON}. */
    record On(DateOf of, LocalDate date) implements SearchCriteria {}

    /** {@code SINCE}, {@code SENTSINCE}, {@code SAVEDSINCE}: on this day or later. */
    record Since(DateOf of, LocalDate date) implements SearchCriteria {}

    /** {@code OLDER}: INTERNALDATE, to the second, is not after this moment. RFC 5032 §2 */
    record ReceivedUntil(Instant moment) implements SearchCriteria {}

    /** {@code YOUNGER}: INTERNALDATE, to the second, is not before this moment. RFC 5032 §2 */
    record ReceivedFrom(Instant moment) implements SearchCriteria {}

    /** {@code EMAILID}. RFC 8474 §6 */
    record HasEmail(EmailId email) implements SearchCriteria {}

    /** {@code THREADID}. RFC 8474 §6 */
    record InThread(ThreadId thread) implements SearchCriteria {}

    /** {@code MODSEQ}: changed at this mod-sequence or later. RFC 7162 §3.1.5 */
    record ChangedSince(ModSeq modSeq) implements SearchCriteria {}

    /**
     * {@code HEADER}, {@code FROM}, {@code TO}, {@code CC}, {@code BCC}, {@code SUBJECT}: a field
     * of this name contains the text. An empty text matches every field of this name.
     */
    record Header(String field, String text) implements OfText {}

    /** {@code BODY}. */
    record Body(String text) implements OfText {}

    /** {@code TEXT}: header or body. */
    record Text(String text) implements OfText {}

    /**
     * {@code FUZZY}: contains the text or a similar one. RFC 6203 §3
     *
     * @param isIsolated whether the match and the score of a message depend on no other message
     */
    record Fuzzy(OfText wanted, boolean isIsolated) implements SearchCriteria {
        public Fuzzy(OfText wanted) {
            this(wanted, false);
        }
    }

    /**
     * As {@code wanted}, but texts are compared by i;unicode-casemap and nothing else. RFC 5255
     * §4.2
     */
    record Casemap(OfText wanted) implements SearchCriteria {}

    /** Criteria that search for a text. */
    sealed interface OfText extends SearchCriteria {
        String text();
    }

    record Not(SearchCriteria criteria) implements SearchCriteria {}

    record Or(SearchCriteria left, SearchCriteria right) implements SearchCriteria {}

    record And(List<SearchCriteria> all) implements SearchCriteria {
        public And {
            all = List.copyOf(all);
        }
    }

    /**
     * These criteria with others in their place.
     *
     * @param replacement is called for all criteria that contain no others
     */
    default SearchCriteria replace(UnaryOperator<SearchCriteria> replacement) {
        return switch (this) {
            case Not(var criteria) -> new Not(criteria.replace(replacement));
            case Or(var left, var right) ->
                    new Or(left.replace(replacement), right.replace(replacement));
            case And(var all) -> new And(all.stream().map(it -> it.replace(replacement)).toList());
            case All _,
                    HasFlag _,
                    InUids _,
                    LargerThan _,
                    SmallerThan _,
                    Before _,
                    On _,
                    Since _,
                    ReceivedUntil _,
                    ReceivedFrom _,
                    HasEmail _,
                    InThread _,
                    ChangedSince _,
                    OfText _,
                    Fuzzy _,
                    Casemap _ ->
                    replacement.apply(this);
        };
    }

    /** The date that a criterion compares. */
    enum DateOf {
        /** The local date of INTERNALDATE. */
        ARRIVAL,
        /** The local date of the Date field. */
        SENDING,
        /** When the message was added to its mailbox, in UTC. RFC 8514 §3 */
        SAVING
    }
}
