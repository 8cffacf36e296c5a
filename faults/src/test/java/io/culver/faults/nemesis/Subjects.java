package io.culver.faults.nemesis;

import io.culver.model.Flags;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the subjects of exported messages, which are numbers. */
final class Subjects implements MailSink {
    private static final Pattern SUBJECT = Pattern.compile("(?m)^Subject: (\\d+)$");

    private final List<Integer> subjects = new ArrayList<>();

    @Override
    public void folder(FoundFolder folder) {}

    @Override
    public boolean claim(String digest, Flags flags) {
        return false; // so that each message is written
    }

    @Override
    public void write(FoundMessage message) {
        String text = new String(message.octets().toArray(), StandardCharsets.US_ASCII);
        Matcher subject = SUBJECT.matcher(text);
        if (!subject.find()) {
            throw new AssertionError("a message without its subject: " + text);
        }
        subjects.add(Integer.valueOf(subject.group(1)));
    }

    List<Integer> sorted() {
        return subjects.stream().sorted().toList();
    }

    @Override
    public void close() {}
}
