package io.culver.perf.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.culver.perf.measure.MailMixture;
import io.culver.sample.MailGenerator;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.MailVisitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The mail of a run. No message is repeated, as copies would compress too well. */
final class Corpus {
    private static final Pattern WORD = Pattern.compile("(?<= )[a-z]{6,10}(?= )");
    private static final Pattern FROM = Pattern.compile("(?md)^>*From ");

    /** Each character is an octet. */
    private final List<String> messages = new ArrayList<>();

    private final int size;

    /** Takes the first messages of a file, or generates them. */
    Corpus(Optional<Path> mbox, int size) throws IOException {
        this.size = size;
        if (mbox.isPresent()) {
            MailSource.of(mbox.get(), Clock.systemUTC()).read(new Collector());
        } else {
            var generator = new MailGenerator(new Random(1));
            while (messages.size() < size) {
                messages.add(new String(MailMixture.chosen().next(generator).octets(), ISO_8859_1));
            }
        }
        if (messages.size() < size) {
            throw new IllegalArgumentException(
                    "--mail needs " + size + " messages, but the file has " + messages.size());
        }
    }

    /** A message for each number. Repeated ones differ in a field, so none looks like a retry. */
    byte[] message(int number) {
        String copy = number < size ? "" : "X-Copy: " + number / size + "\r\n";
        return (copy + messages.get(number % size)).getBytes(ISO_8859_1);
    }

    double meanOctets() {
        return messages.stream().mapToInt(String::length).average().orElseThrow();
    }

    /** Words that occur in the mail, in a random order that is the same in each run. */
    List<String> words() {
        List<String> words =
                messages.stream()
                        .flatMap(it -> WORD.matcher(it).results())
                        .map(MatchResult::group)
                        .distinct()
                        .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(words, new Random(1));
        return words;
    }

    /**
     * Writes all messages as Culver exports them to an mbox file, received this long ago. From
     * another file, an import would take the dates in the headers of real mail. That mail would
     * then be old, and move to the bucket in the middle of a run.
     */
    void write(Path mbox, Duration age) throws IOException {
        OffsetDateTime received =
                Instant.now().minus(age).truncatedTo(ChronoUnit.SECONDS).atOffset(ZoneOffset.UTC);
        String date =
                DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ENGLISH)
                        .format(received);
        try (var out = Files.newBufferedWriter(mbox, ISO_8859_1)) {
            for (String message : messages) {
                out.write("From eve@example.com " + date + "\r\n");
                out.write(
                        "X-Culver-Export: fields=0; octets=%s; date=%s\r\n"
                                .formatted(message.length(), received));
                out.write(FROM.matcher(message).replaceAll(">$0"));
                out.write(message.endsWith("\n") ? "\r\n" : "\r\n\r\n");
            }
        }
    }

    private final class Collector implements MailVisitor {
        @Override
        public void folder(FoundFolder folder) {}

        @Override
        public void message(FoundMessage message) {
            if (messages.size() < size) {
                messages.add(new String(message.octets().toArray(), ISO_8859_1));
            }
        }

        @Override
        public void damaged(String where, String reason) {
            throw new IllegalArgumentException(where + ": " + reason);
        }

        @Override
        public void progress(long octets) {}
    }
}
