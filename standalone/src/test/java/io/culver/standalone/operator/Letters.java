package io.culver.standalone.operator;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The messages of {@link HoldSimulation}. Each follows from its word. */
final class Letters {
    /** A mailbox that users create. */
    static final String FOLDER = "Project";

    static final List<String> SENDERS = List.of("eve@example.com", "max@example.com");
    static final List<String> FRUITS = List.of("plums", "figs", "quinces");

    private static final Pattern WORD = Pattern.compile("word[0-9]+x");

    private Letters() {}

    static String word(int number) {
        return "word" + number + "x";
    }

    static Set<String> wordsIn(String text) {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static String text(String word) {
        int number = Integer.parseInt(word.replaceAll("\\D", ""));
        return "From: %s\r\nSubject: %s\r\nMessage-ID: <%s@example.com>\r\n\r\nAbout %s\r\n"
                .formatted(
                        SENDERS.get(number % SENDERS.size()),
                        word,
                        word,
                        FRUITS.get(number % FRUITS.size()));
    }

    static byte[] octets(String word) {
        return text(word).getBytes(StandardCharsets.US_ASCII);
    }
}
