package io.culver.node.feature.takeover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.node.frame.api.Repetition;
import io.culver.node.frame.api.TakeOver;
import io.culver.proto.log.LogText;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the changes of one take-over, and collects its result. Thread-safe. */
final class Findings {
    private static final Logger log = LoggerFactory.getLogger(Findings.class);

    /** Of each list in the result, which a task stores in one row. */
    static final int LISTED = 250;

    private static final int LINE_LENGTH = 300;

    private final TakeOver.Order order;
    private final Set<String> sources = new LinkedHashSet<>();
    private final Set<String> unreadable = new LinkedHashSet<>();
    private final Set<String> changes = new LinkedHashSet<>();
    private final Set<String> failures = new LinkedHashSet<>();
    private final Set<Object> keyless = new HashSet<>();
    private long count;

    Findings(TakeOver.Order order) {
        this.order = order;
    }

    /**
     * Plans one kind of changes, and applies them. A refusal of this store is listed, unless it is
     * temporary.
     *
     * @param subject of the lines
     */
    void repeat(Object subject, Supplier<List<Repetition>> plan) {
        try {
            for (Repetition it : plan.get()) {
                if (it.isGrant() || order.scope() != TakeOver.Scope.CREDENTIALS) {
                    apply(subject, subject + ": " + it.text(), it.action());
                }
            }
        } catch (LaterStore.Unreadable _) {
            // The source has reported it, and the next kind may be readable.
        } catch (MailException refusal) {
            failed(subject, subject.toString(), refusal);
        }
    }

    /** From now on, it is no failure if a change of this subject needs a missing key. */
    synchronized void expectMissingKey(Object subject) {
        keyless.add(subject);
    }

    private void apply(Object subject, String line, Runnable action) {
        try {
            if (!order.isPreview()) {
                action.run();
            }
        } catch (MailException refusal) {
            failed(subject, line, refusal);
            return;
        }
        log.atInfo()
                .addKeyValue("change", line)
                .addKeyValue("preview", order.isPreview())
                .log("Taken over from a later record");
        show(line);
    }

    /** Lists a line without logging it. */
    synchronized void show(String line) {
        if (!changes.contains(shortened(line))) {
            count++;
            add(changes, line);
        }
    }

    /** One account without its key must not keep the store closed for all. */
    private synchronized void failed(Object subject, String what, MailException refusal) {
        if (refusal.has(Cause.MISSING_KEY) && keyless.contains(subject)) {
            return;
        }
        if (refusal.isTemporary() && !refusal.has(Cause.MISSING_KEY)) {
            throw refusal;
        }
        log.atWarn()
                .addKeyValue("change", what)
                .addKeyValue("reason", refusal.getMessage())
                .log("Not taken over from a later record; repeat it by hand");
        add(failures, what + " (" + refusal.getMessage() + ")");
    }

    synchronized void read(String place) {
        add(sources, place);
    }

    synchronized void unreadable(String place, String cause) {
        if (add(unreadable, place + ": " + cause)) {
            log.atWarn()
                    .addKeyValue("place", place)
                    .addKeyValue("reason", cause)
                    .log("A later record is unreadable; its revocations may be lost");
        }
    }

    @CanIgnoreReturnValue
    private static boolean add(Set<String> lines, String line) {
        return lines.size() < LISTED && lines.add(shortened(line));
    }

    private static String shortened(String line) {
        return LogText.of(line, LINE_LENGTH);
    }

    synchronized TakeOver.Result result() {
        return new TakeOver.Result(
                List.copyOf(sources),
                List.copyOf(unreadable),
                count,
                List.copyOf(changes),
                List.copyOf(failures));
    }
}
