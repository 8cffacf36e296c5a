package io.culver.transfer.mailfile;

import io.culver.model.Flag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keywords of one Maildir folder. Up to 26 have a letter that file names contain, as with
 * Dovecot. Culver saves others in a file of its own.
 *
 * @param letters the keywords of the letters from a on
 * @param more the other keywords of messages, by the unique parts of their file names
 */
record MaildirKeywords(List<Optional<Flag>> letters, Map<String, List<Flag>> more) {
    /** Dovecot's file: each line has a number, 0 for a to 25 for z, and a keyword. */
    static final String LETTERS = "dovecot-keywords";

    /** Culver's file: each line has the unique part of a file name, and keywords. */
    static final String MORE = "culver-keywords";

    /** Courier's file: keywords, an empty line, then for each message {@code unique:0 2}. */
    static final String OF_COURIER = "courierimapkeywords/:list";

    static final List<String> FILES = List.of(LETTERS, MORE, Item.name(OF_COURIER));

    static MaildirKeywords parse(Optional<String> letters, Optional<String> more) {
        List<Optional<Flag>> named = new ArrayList<>();
        for (String line : letters.orElse("").lines().toList()) {
            String[] parts = line.strip().split("\\s+", 2);
            if (parts.length == 2 && parts[0].matches("\\d{1,2}")) {
                int number = Integer.parseInt(parts[0]);
                while (named.size() <= number) {
                    named.add(Optional.empty());
                }
                named.set(number, Keyword.of(parts[1]));
            }
        }
        Map<String, List<Flag>> others = new HashMap<>();
        for (String line : more.orElse("").lines().toList()) {
            String[] parts = line.split(" ", -1);
            others.put(
                    parts[0],
                    Stream.of(parts).skip(1).flatMap(name -> Keyword.of(name).stream()).toList());
        }
        return new MaildirKeywords(named, others);
    }

    MaildirKeywords withCourier(Optional<String> list) {
        List<String> lines = list.orElse("").lines().toList();
        int keywords = Math.max(lines.indexOf(""), 0);
        Map<String, List<Flag>> all = new HashMap<>(more);
        for (String line : lines.subList(keywords, lines.size())) {
            int colon = line.lastIndexOf(':');
            if (colon > 0) {
                all.put(
                        line.substring(0, colon),
                        Stream.of(line.substring(colon + 1).split(" "))
                                .filter(it ->
                                        it.matches("\\d{1,6}") && Integer.parseInt(it) < keywords)
                                .flatMap(it -> Keyword.of(lines.get(Integer.parseInt(it))).stream())
                                .toList());
            }
        }
        return new MaildirKeywords(letters, all);
    }

    List<Flag> flags(MaildirName name) {
        List<Flag> flags = name.flags(letters);
        flags.addAll(more.getOrDefault(name.unique(), List.of()));
        return flags;
    }
}
