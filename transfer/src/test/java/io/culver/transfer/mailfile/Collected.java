package io.culver.transfer.mailfile;

import io.culver.model.InternalDate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Collects the folders, messages and problems of a source. */
public final class Collected implements MailVisitor {
    final List<FoundFolder> folders = new ArrayList<>();
    final List<FoundMessage> messages = new ArrayList<>();
    final List<String> damaged = new ArrayList<>();
    final List<String> skipped = new ArrayList<>();
    long octets;
    private final Action atFirstMessage;

    interface Action {
        void run() throws IOException;
    }

    Collected(Action atFirstMessage) {
        this.atFirstMessage = atFirstMessage;
    }

    public static Collected from(MailSource source) throws IOException {
        Collected collected = new Collected(() -> {});
        source.read(collected);
        return collected;
    }

    static Collected from(Path path) throws IOException {
        return from(MailSource.of(path, Clock.systemUTC()));
    }

    public List<String> texts() {
        return messages.stream().map(Collected::text).toList();
    }

    static String text(FoundMessage message) {
        return new String(message.octets().toArray(), StandardCharsets.ISO_8859_1);
    }

    /** The folder and subject of each message. */
    List<String> places() {
        return messages.stream()
                .map(message ->
                        message.folder()
                                + ": "
                                + text(message).replaceFirst("(?s).*Subject: ([^\r]*).*", "$1"))
                .toList();
    }

    List<String> folderNames() {
        return folders.stream().map(FoundFolder::name).toList();
    }

    List<String> flags() {
        return messages.stream().map(message -> message.flags().toString()).toList();
    }

    List<String> dates() {
        return messages.stream()
                .map(message ->
                        message.date()
                                .map(InternalDate::toOffsetDateTime)
                                .map(String::valueOf)
                                .orElse("none"))
                .toList();
    }

    @Override
    public void folder(FoundFolder folder) {
        folders.add(folder);
    }

    @Override
    public void message(FoundMessage message) {
        messages.add(message);
        try {
            if (messages.size() == 1) {
                atFirstMessage.run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void damaged(String where, String reason) {
        damaged.add(where + ": " + reason);
    }

    @Override
    public void skipped(String where, String reason) {
        skipped.add(where + ": " + reason);
    }

    @Override
    public void progress(long octets) {
        this.octets = octets;
    }
}
