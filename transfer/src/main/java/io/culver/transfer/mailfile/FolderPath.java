package io.culver.transfer.mailfile;

import io.culver.model.ModifiedUtf7;
import io.culver.model.Normalization;
import io.culver.transfer.mailfile.tree.CompressedFile;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts paths of files to folder names, by the conventions of the mail programs. */
final class FolderPath {
    /** The file that marks a Maildir of Evolution. */
    static final String EVOLUTION = "..maildir++";

    private static final Pattern OF_EVOLUTION = Pattern.compile("_2E|_5F");

    private static final Pattern ENDING = Pattern.compile("(?i)\\.(?:mbox|mbx|mbs|txt)$");

    /**
     * Thunderbird keeps the folders below Archives in {@code Archives.sbd}, Apple Mail in {@code
     * Archives.mbox}.
     */
    private static final Pattern FOLDER_ENDING = Pattern.compile("\\.(sbd|mbox|imapmbox)$");

    /** KMail keeps the folders below Archives in {@code .Archives.directory}. */
    private static final Pattern KMAIL = Pattern.compile("\\.(.+)\\.directory");

    /** Directories that Apple Mail has between a folder and its messages. */
    private static final Pattern OF_APPLE =
            Pattern.compile("Data|Messages|\\d|[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}");

    private static final Pattern UTF7 = Pattern.compile("&([A-Za-z0-9+,]*)-");

    /** Dovecot's listescape plugin writes reserved characters as {@code \2e}. */
    private static final Pattern ESCAPED = Pattern.compile("\\\\([0-9a-f]{2})");

    private FolderPath() {}

    static String withoutEnding(String file) {
        return ENDING.matcher(CompressedFile.withoutEnding(file)).replaceFirst("");
    }

    /** The folder for the messages of an mbox file. */
    static String ofMbox(List<String> levels) {
        List<String> names = new ArrayList<>(levels.subList(0, levels.size() - 1));
        String file = levels.getLast();
        boolean isOfAppleMail =
                file.equals("mbox") && (names.isEmpty() || names.getLast().endsWith(".mbox"));
        if (!isOfAppleMail) {
            names.add(withoutEnding(file));
        }
        return ofDirectory(names);
    }

    /** Whether an mbox file is named as converters of Outlook's files name a directory's mail. */
    static boolean isNamedForDirectory(List<String> levels) {
        String file = CompressedFile.withoutEnding(levels.getLast());
        return levels.size() > 1
                && (file.equals("mbox")
                        || file.equalsIgnoreCase(levels.get(levels.size() - 2) + ".mbox"));
    }

    /** The folder for the messages in a directory. Servers write names in modified UTF-7. */
    static String ofDirectory(List<String> levels) {
        return join(
                levels.stream()
                        .map(FolderPath::plain)
                        .map(it -> ModifiedUtf7.decode(it).orElse(it)));
    }

    static String ofAppleMailDirectory(List<String> levels) {
        return ofDirectory(
                levels.stream().filter(level -> !OF_APPLE.matcher(level).matches()).toList());
    }

    /** The folder of a Maildir: {@code .A.B} as in Maildir++, or {@code A/B}. */
    static String ofMaildir(List<String> levels) {
        return join(
                levels.stream()
                        .flatMap(level -> {
                            boolean isPlusPlus =
                                    level.startsWith(".") && !KMAIL.matcher(level).matches();
                            return isPlusPlus
                                    ? Stream.of(level.substring(1).split("\\.", -1))
                                    : Stream.of(plain(level));
                        })
                        .map(FolderPath::decode));
    }

    /** The same for Evolution, which escapes dots and underscores. */
    static String ofEvolution(List<String> levels) {
        return OF_EVOLUTION
                .matcher(ofMaildir(levels))
                .replaceAll(it -> it.group().equals("_2E") ? "." : "_");
    }

    private static String plain(String level) {
        Matcher kmail = KMAIL.matcher(level);
        return kmail.matches() ? kmail.group(1) : FOLDER_ENDING.matcher(level).replaceFirst("");
    }

    /** Returns an empty name for INBOX at the top level. Composes letters, which Macs do not. */
    private static String join(Stream<String> levels) {
        String name = String.join("/", levels.filter(level -> !level.isEmpty()).toList());
        return name.equalsIgnoreCase("INBOX") ? "" : Normalization.of(name, Normalizer.Form.NFC);
    }

    /**
     * Decodes modified UTF-7, as in the folder names of a Maildir. Lenient: characters may be
     * encoded without need, and invalid sequences stay as they are. RFC 3501 §5.1.3
     */
    static String decode(String name) {
        String escaped =
                ESCAPED.matcher(name)
                        .replaceAll(sign ->
                                Matcher.quoteReplacement(
                                        String.valueOf(
                                                (char) Integer.parseInt(sign.group(1), 16))));
        return UTF7.matcher(escaped)
                .replaceAll(word -> Matcher.quoteReplacement(decoded(word.group(1), word.group())));
    }

    private static String decoded(String word, String otherwise) {
        if (word.isEmpty()) {
            return "&";
        }
        try {
            byte[] utf16 = Base64.getDecoder().decode(word.replace(',', '/'));
            return utf16.length % 2 == 0 && utf16.length > 0
                    ? new String(utf16, StandardCharsets.UTF_16BE)
                    : otherwise;
        } catch (IllegalArgumentException notEncoded) {
            return otherwise;
        }
    }
}
