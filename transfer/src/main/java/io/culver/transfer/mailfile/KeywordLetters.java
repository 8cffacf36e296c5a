package io.culver.transfer.mailfile;

import io.culver.file.Presence;
import io.culver.file.PrivateFiles;
import io.culver.model.Flag;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Assigns letters to the keywords of one Maildir folder, and saves the assignment. */
final class KeywordLetters {
    /** From a to z. */
    private static final int LETTERS = 26;

    private final Path maildir;
    private final List<Optional<Flag>> letters;
    private final Map<String, List<Flag>> more;
    private boolean hasChanged;

    private KeywordLetters(
            Path maildir, List<Optional<Flag>> letters, Map<String, List<Flag>> more) {
        this.maildir = maildir;
        this.letters = letters;
        this.more = more;
    }

    /** For a folder that is on no disk. */
    static KeywordLetters none() {
        return new KeywordLetters(Path.of(""), new ArrayList<>(), new HashMap<>());
    }

    static KeywordLetters in(Path maildir) throws IOException {
        MaildirKeywords known =
                MaildirKeywords.parse(
                        text(maildir.resolve(MaildirKeywords.LETTERS)),
                        text(maildir.resolve(MaildirKeywords.MORE)));
        return new KeywordLetters(
                maildir, new ArrayList<>(known.letters()), new HashMap<>(known.more()));
    }

    private static Optional<String> text(Path file) throws IOException {
        return Presence.exists(file)
                ? Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** The letters for a message's keywords. Keywords without a letter go to another file. */
    String letters(String unique, List<Flag> keywords) {
        List<Flag> without = new ArrayList<>();
        var found = new StringBuilder();
        for (Flag keyword : keywords) {
            int letter = letters.indexOf(Optional.of(keyword));
            if (letter < 0 && letters.size() < LETTERS) {
                letter = letters.size();
                letters.add(Optional.of(keyword));
                hasChanged = true;
            }
            if (letter < 0) {
                without.add(keyword);
            } else {
                found.append((char) ('a' + letter));
            }
        }
        List<Flag> before = without.isEmpty() ? more.remove(unique) : more.put(unique, without);
        hasChanged |= !without.equals(before == null ? List.of() : before);
        return found.chars()
                .sorted()
                .mapToObj(letter -> String.valueOf((char) letter))
                .collect(Collectors.joining());
    }

    void save() throws IOException {
        if (!hasChanged) {
            return;
        }
        PrivateFiles.write(maildir.resolve(MaildirKeywords.LETTERS), lettersText());
        if (!more.isEmpty() || Presence.exists(maildir.resolve(MaildirKeywords.MORE))) {
            PrivateFiles.write(maildir.resolve(MaildirKeywords.MORE), moreText());
        }
        hasChanged = false;
    }

    /** Of the file {@link MaildirKeywords#LETTERS}. */
    String lettersText() {
        var text = new StringBuilder();
        for (int i = 0; i < letters.size(); i++) {
            String name = letters.get(i).map(Flag::name).orElse("");
            text.append(i).append(' ').append(name).append('\n');
        }
        return text.toString();
    }

    /** Of the file {@link MaildirKeywords#MORE}. */
    String moreText() {
        return more.entrySet().stream()
                .map(each -> each.getKey() + " " + names(each.getValue()) + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    private static String names(List<Flag> keywords) {
        return keywords.stream().map(Flag::name).collect(Collectors.joining(" "));
    }
}
