package io.culver.mailbox.order;

import io.culver.model.Relevancy;
import io.culver.model.SortCriterion;
import io.culver.model.SortKey;
import io.culver.model.SortOrder;
import io.culver.runtime.schedule.Effort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Sorts messages for SORT. RFC 5256 §3 */
public final class Sorting {
    private Sorting() {}

    /**
     * Sorts messages.
     *
     * @param messages by ascending UID; messages that are equal in all criteria keep this order
     * @param relevancy of the messages, for the criterion RELEVANCY
     */
    public static List<Candidate> sort(
            List<Candidate> messages, SortOrder order, Relevancy relevancy) {
        if (order.criteria().size() == 1) {
            SortCriterion only = order.criteria().getFirst();
            Optional<List<Candidate>> sorted =
                    number(only.key())
                            .flatMap(it -> byNumber(messages, it, only.isReverse()))
                            .or(() ->
                                    text(only.key())
                                            .map(it ->
                                                    TextOrder.sort(
                                                            messages, it, only.isReverse())));
            if (sorted.isPresent()) {
                return sorted.get();
            }
        }
        List<Candidate> sorted = new ArrayList<>(messages);
        order.criteria().stream()
                .map(criterion -> comparator(criterion, relevancy))
                .reduce(Comparator::thenComparing)
                .map(Effort::givingWay)
                .ifPresent(sorted::sort);
        return sorted;
    }

    private static Optional<ToLongFunction<Candidate>> number(SortKey key) {
        return switch (key) {
            case ARRIVAL -> Optional.of(Candidate::arrival);
            case DATE -> Optional.of(Candidate::sent);
            case SIZE -> Optional.of(Candidate::size);
            case CC, DISPLAYFROM, DISPLAYTO, FROM, MODSEQ, RELEVANCY, SUBJECT, TO ->
                    Optional.empty();
        };
    }

    private static Optional<Function<MessageKeys, byte[]>> text(SortKey key) {
        return switch (key) {
            case CC -> Optional.of(MessageKeys::cc);
            case DISPLAYFROM -> Optional.of(MessageKeys::displayFrom);
            case DISPLAYTO -> Optional.of(MessageKeys::displayTo);
            case FROM -> Optional.of(MessageKeys::from);
            case SUBJECT -> Optional.of(MessageKeys::subject);
            case TO -> Optional.of(MessageKeys::to);
            case ARRIVAL, DATE, MODSEQ, RELEVANCY, SIZE -> Optional.empty();
        };
    }

    /**
     * Sorts numbers that have the position of the message in their lowest bits, which is faster
     * than to compare messages. Returns empty if the numbers are too far apart for that.
     */
    private static Optional<List<Candidate>> byNumber(
            List<Candidate> messages, ToLongFunction<Candidate> number, boolean isReverse) {
        long[] numbers = messages.stream().mapToLong(number).toArray();
        long lowest = Arrays.stream(numbers).min().orElse(0);
        long highest = Arrays.stream(numbers).max().orElse(0);
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(numbers.length);
        if ((highest - lowest) >>> (Long.SIZE - 1 - bits) != 0) { // also if it overflows
            return Optional.empty();
        }
        for (int i = 0; i < numbers.length; i++) {
            long distance = isReverse ? highest - numbers[i] : numbers[i] - lowest;
            numbers[i] = distance << bits | i;
        }
        Arrays.sort(numbers);
        List<Candidate> sorted = new ArrayList<>(numbers.length);
        for (long each : numbers) {
            sorted.add(messages.get((int) (each & ((1L << bits) - 1))));
        }
        return Optional.of(sorted);
    }

    private static Comparator<Candidate> comparator(SortCriterion criterion, Relevancy relevancy) {
        Comparator<Candidate> ascending =
                switch (criterion.key()) {
                    case ARRIVAL -> Comparator.comparingLong(Candidate::arrival);
                    case CC, DISPLAYFROM, DISPLAYTO, FROM, SUBJECT, TO ->
                            byText(text(criterion.key()).orElseThrow());
                    case DATE -> Comparator.comparingLong(Candidate::sent);
                    case MODSEQ -> Comparator.comparing(Candidate::modSeq);
                    case RELEVANCY -> Comparator.comparingInt(it -> -relevancy.of(it.uid()));
                    case SIZE -> Comparator.comparingLong(Candidate::size);
                };
        return criterion.isReverse() ? ascending.reversed() : ascending;
    }

    private static Comparator<Candidate> byText(Function<MessageKeys, byte[]> text) {
        return (one, other) ->
                Arrays.compareUnsigned(text.apply(one.keys()), text.apply(other.keys()));
    }
}
