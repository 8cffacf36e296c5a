package io.culver.transfer.mailfile;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.SpecialUse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Folders and flags of a message, from {@code X-Gmail-Labels}, a field in mbox files of Google
 * Takeout. Gmail's own labels are in the language of the account.
 *
 * @param folders the owner's labels, and Gmail's folders such as Sent; {@code ""} is the inbox
 */
record TakeoutLabels(List<FoundFolder> folders, Flags flags) {
    static final String FIELD = "X-Gmail-Labels";

    /** The folder for mail without labels, which Gmail shows only in "All Mail". */
    static final FoundFolder ARCHIVE =
            new FoundFolder("Archive", true, Optional.of(SpecialUse.ARCHIVE));

    /** The prefix of labels that are IMAP keywords. */
    private static final String KEYWORD = "IMAP_";

    /** The end of a label such as "Category Updates"; in other languages it follows a colon. */
    private static final Pattern CATEGORY_END =
            Pattern.compile(
                    "[\\s\\u00a0]*:.*|[\\s\\u00a0]+(personal|social|updates|forums|promotions"
                            + "|purchases|reservations|travel|finance)");

    private static final Map<String, String> MEANINGS = new HashMap<>();
    private static final Set<String> CATEGORIES = new LinkedHashSet<>();

    static {
        Properties words = new Properties();
        try (InputStream in =
                TakeoutLabels.class.getResourceAsStream("takeout-labels.properties")) {
            words.load(new InputStreamReader(Objects.requireNonNull(in), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (String meaning : words.stringPropertyNames()) {
            for (String word : words.getProperty(meaning).split(",", -1)) {
                if (meaning.equals("category")) {
                    CATEGORIES.add(folded(word));
                } else {
                    MEANINGS.put(folded(word), meaning);
                }
            }
        }
    }

    static TakeoutLabels of(String text) {
        var folders = new LinkedHashSet<FoundFolder>();
        var flags = new ArrayList<>(List.of(Flag.SEEN));
        for (String label : split(text)) {
            switch (MEANINGS.getOrDefault(folded(label), "")) {
                case "inbox" -> folders.add(FoundFolder.of(""));
                case "sent" -> folders.add(folder(label, SpecialUse.SENT));
                case "drafts" -> {
                    folders.add(folder(label, SpecialUse.DRAFTS));
                    flags.add(Flag.DRAFT);
                }
                case "trash" -> folders.add(folder(label, SpecialUse.TRASH));
                case "junk" -> folders.add(folder(label, SpecialUse.JUNK));
                case "starred" -> flags.add(Flag.FLAGGED);
                case "important" -> flags.add(Flag.of("$Important")); // RFC 8457 §2
                case "unread" -> flags.remove(Flag.SEEN);
                case "opened", "archived" -> {
                    // Implied: a message is read unless "unread", and archived without a folder.
                }
                default -> own(label, folders, flags);
            }
        }
        return new TakeoutLabels(List.copyOf(folders), Flags.copyOf(flags));
    }

    /** Whether a file has the name of one of the labels; compares letters and digits only. */
    static boolean isAmong(String file, String text) {
        return split(text).stream().anyMatch(label -> letters(label).equals(letters(file)));
    }

    /** Whether this is the word for the inbox in any language that is known. */
    static boolean isInbox(String name) {
        return MEANINGS.getOrDefault(folded(name), "").equals("inbox");
    }

    private static String letters(String name) {
        return folded(name).replaceAll("[^\\p{L}\\p{N}]", "");
    }

    private static void own(String label, Set<FoundFolder> folders, List<Flag> flags) {
        if (label.startsWith(KEYWORD)) {
            Keyword.of(label.substring(KEYWORD.length())).ifPresent(flags::add);
        } else if (!isCategory(label)) {
            folders.add(FoundFolder.of(label));
        }
    }

    private static FoundFolder folder(String label, SpecialUse use) {
        return new FoundFolder(label, true, Optional.of(use));
    }

    /** {@code Category Updates}, {@code Kategorie: "Soziale Medien"}. */
    private static boolean isCategory(String label) {
        String folded = folded(label);
        return CATEGORIES.stream()
                .filter(folded::startsWith)
                .map(word -> folded.substring(word.length()))
                .anyMatch(rest -> CATEGORY_END.matcher(rest).matches());
    }

    private static String folded(String word) {
        return word.strip().toLowerCase(Locale.ROOT);
    }

    /** Splits at commas outside of quotes. */
    private static List<String> split(String text) {
        List<String> labels = new ArrayList<>();
        var label = new StringBuilder();
        boolean isQuoted = false;
        for (char c : (text + ",").toCharArray()) {
            if (c == '"') {
                isQuoted = !isQuoted;
            } else if (c == ',' && !isQuoted) {
                if (!label.toString().isBlank()) {
                    labels.add(label.toString().strip());
                }
                label.setLength(0);
            } else {
                label.append(c);
            }
        }
        if (!label.toString().isBlank()) { // the closing quote is missing
            labels.add(label.toString().replaceFirst(",$", "").strip());
        }
        return labels;
    }
}
