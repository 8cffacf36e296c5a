package io.culver.node.feature.spam;

import io.culver.model.DataSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A filter that records its lessons as the verdict and the subject. */
public final class RecordingFilter implements SpamFilter {
    /** Runs before a lesson is learned. It may wait, and fails the lesson by throwing. */
    @FunctionalInterface
    interface Gate {
        void pass(String lesson) throws IOException;
    }

    static final Gate OPEN = _ -> {};
    static final Gate AWAY =
            _ -> {
                throw new IOException("away");
            };

    volatile Gate gate = OPEN;
    volatile String lastMessage = "";
    private final Queue<String> lessons = new ConcurrentLinkedQueue<>();

    @Override
    public Outcome learn(Verdict verdict, String id, DataSize size, InputStream message)
            throws IOException {
        String text = new String(message.readAllBytes(), StandardCharsets.ISO_8859_1);
        String lesson = verdict.word() + text.substring("Subject:".length(), text.indexOf('\r'));
        gate.pass(lesson);
        lastMessage = text;
        lessons.add(lesson);
        return Outcome.LEARNED;
    }

    public List<String> lessons() {
        return List.copyOf(lessons);
    }

    @Override
    public void close() {}
}
