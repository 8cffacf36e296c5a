package io.culver.mailbox.order;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.ModSeq;
import io.culver.model.Relevancy;
import io.culver.model.SortCriterion;
import io.culver.model.SortKey;
import io.culver.model.SortOrder;
import io.culver.model.Uid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SortingTest {
    /** Equal numbers occur in all but the last cases, whose numbers are very far apart. */
    @ParameterizedTest(name = "{0} messages, dates from {1} to before {2}")
    @CsvSource({
        "0, 0, 1",
        "1, 0, 1",
        "500, 7, 8",
        "500, -50, 50",
        "500, 0, 4000000000",
        "500, -9223372036854775807, 9223372036854775807"
    })
    void keepsTheOrderOfEqualMessages(int count, long from, long end) {
        var random = new Random(count);
        List<Candidate> messages = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            long arrival = random.nextLong(from, end);
            messages.add(new Candidate(new Uid(i), arrival, 0, new ModSeq(1), MessageKeys.NONE));
        }
        for (SortKey key : List.of(SortKey.ARRIVAL, SortKey.DATE)) {
            Comparator<Candidate> ascending = Comparator.comparingLong(Candidate::arrival);
            assertEquals(sorted(messages, ascending), sort(messages, key, false));
            assertEquals(sorted(messages, ascending.reversed()), sort(messages, key, true));
        }
    }

    /** Few different octets make texts equal, begin alike, and end where others have 0. */
    @ParameterizedTest(name = "{0} messages, texts of up to {1} octets")
    @CsvSource({"0, 0", "1, 5", "2, 0", "3000, 3", "3000, 12", "300, 2000"})
    void sortsTextsByTheirOctetsAndKeepsTheOrderOfEqualOnes(int count, int longest) {
        var random = new Random(count + longest);
        byte[] octets = {0, 0, 0, 0, 0, 0, 'a', (byte) 0xFF};
        byte[] none = MessageKeys.NO_TEXT;
        List<Candidate> messages = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            byte[] text = new byte[random.nextInt(longest + 1)];
            for (int at = random.nextInt(text.length + 1); at < text.length; at++) {
                text[at] = octets[random.nextInt(octets.length)];
            }
            var keys =
                    new MessageKeys(0, text, false, none, none, none, none, none, 0, new long[0]);
            messages.add(new Candidate(new Uid(i), 0, 0, new ModSeq(1), keys));
        }
        Comparator<Candidate> ascending =
                Comparator.comparing(it -> it.keys().subject(), Arrays::compareUnsigned);
        assertEquals(sorted(messages, ascending), sort(messages, SortKey.SUBJECT, false));
        assertEquals(sorted(messages, ascending.reversed()), sort(messages, SortKey.SUBJECT, true));
    }

    private static List<Candidate> sorted(List<Candidate> messages, Comparator<Candidate> order) {
        return messages.stream().sorted(order).toList();
    }

    private static List<Candidate> sort(List<Candidate> messages, SortKey key, boolean isReverse) {
        var order = new SortOrder(List.of(new SortCriterion(key, isReverse)));
        return Sorting.sort(messages, order, Relevancy.ALIKE);
    }
}
