package io.culver.transfer.mailfile;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.transfer.mailfile.tree.CompressedFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sequences of an MH folder: named sets of message numbers, such as {@code unseen: 1-3 7}.
 *
 * @param sequences the last number of each range, by its first
 */
record MhSequences(Map<String, NavigableMap<Long, Long>> sequences) {
    private static final String SEQUENCES = ".mh_sequences";

    /** Claws Mail and Sylpheed have flags in files of their own, and leave the sequences empty. */
    static final List<String> FILES = List.of(".claws_mark", ".sylpheed_mark", SEQUENCES);

    /** The sequences for the bits of these flags. */
    private static final Map<Integer, String> MARKS =
            Map.of(1 << 1, "unseen", 1 << 2, "flagged", 1 << 4, "replied", 1 << 5, "forwarded");

    private static final int MARKS_VERSION = 2;

    /** Cyrus has a dot after the number. */
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,18})\\.?");

    /** Sequences that are not keywords. */
    private static final List<String> OF_PROGRAMS = List.of("cur", "Previous-Sequence", "unseen");

    private static final Map<String, Flag> FLAGS =
            Map.of(
                    "replied", Flag.ANSWERED,
                    "flagged", Flag.FLAGGED,
                    "forwarded", Flag.of("$Forwarded"));

    /** The number of a message, if this is the name of one. */
    static Optional<Long> number(String file) {
        Matcher number = NUMBER.matcher(CompressedFile.withoutEnding(file));
        return number.matches() ? Optional.of(Long.parseLong(number.group(1))) : Optional.empty();
    }

    static Optional<MhSequences> in(Survey survey, String directory) {
        return FILES.stream()
                .flatMap(file ->
                        file.equals(SEQUENCES)
                                ? survey.metadata(directory, file).map(MhSequences::parse).stream()
                                : survey.octets(directory, file).map(MhSequences::ofMarks).stream())
                .findFirst();
    }

    /** A version, then number and flags of each message: all of 32 bits, in either byte order. */
    private static MhSequences ofMarks(byte[] file) {
        Map<String, NavigableMap<Long, Long>> sequences = new TreeMap<>();
        var marks = ByteBuffer.wrap(file);
        if (marks.remaining() >= Integer.BYTES && marks.getInt() != MARKS_VERSION) {
            marks.order(ByteOrder.LITTLE_ENDIAN);
        }
        while (marks.remaining() >= 2 * Integer.BYTES) {
            long number = marks.getInt();
            int bits = marks.getInt();
            MARKS.forEach((bit, name) -> {
                var ranges = sequences.computeIfAbsent(name, _ -> new TreeMap<>());
                ranges.compute(number, (_, _) -> (bits & bit) == 0 ? null : number);
            });
        }
        return new MhSequences(sequences);
    }

    private static MhSequences parse(String text) {
        Map<String, NavigableMap<Long, Long>> sequences = new TreeMap<>();
        for (String line : text.replaceAll("\\n[ \\t]", " ").lines().toList()) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                NavigableMap<Long, Long> ranges = new TreeMap<>();
                for (String range : line.substring(colon + 1).strip().split("\\s+", -1)) {
                    if (range.matches("\\d{1,18}(-\\d{1,18})?")) {
                        String[] ends = range.split("-", -1);
                        ranges.put(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
                    }
                }
                sequences.put(line.substring(0, colon).strip(), ranges);
            }
        }
        return new MhSequences(sequences);
    }

    /** The flags of a message: it is seen unless the sequence {@code unseen} has it. */
    Flags flags(long number) {
        List<Flag> flags = new ArrayList<>();
        if (!has("unseen", number)) {
            flags.add(Flag.SEEN);
        }
        for (String name : sequences.keySet()) {
            if (!OF_PROGRAMS.contains(name) && has(name, number)) {
                Optional.ofNullable(FLAGS.get(name))
                        .or(() -> Keyword.of(name))
                        .ifPresent(flags::add);
            }
        }
        return Flags.copyOf(flags);
    }

    private boolean has(String name, long number) {
        var range =
                sequences.getOrDefault(name, Collections.emptyNavigableMap()).floorEntry(number);
        return range != null && number <= range.getValue();
    }
}
