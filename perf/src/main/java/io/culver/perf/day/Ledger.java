package io.culver.perf.day;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The deliveries that no client has found yet. Each message carries a header field with its number
 * and planned start. Thread-safe.
 */
final class Ledger {
    private static final String FIELD = "X-Load-Test";

    /** Tells the mail of this day from that of others in the same accounts. */
    private final String prefix = FIELD + ": " + UUID.randomUUID() + " ";

    private final Pattern field = Pattern.compile(prefix + "(\\d+) (-?\\d+)");
    private final Map<Integer, Set<Stamp>> open = new HashMap<>();
    private long sent;
    private long acknowledged;

    /**
     * Identifies a delivery.
     *
     * @param planned by {@link System#nanoTime}
     */
    record Stamp(long number, long planned) {}

    /** Enters a delivery before it is sent: a phone may find it before it is acknowledged. */
    synchronized Stamp enter(Task delivery) {
        var stamp = new Stamp(sent++, delivery.planned());
        open.computeIfAbsent(delivery.account(), _ -> new HashSet<>()).add(stamp);
        return stamp;
    }

    byte[] stamped(byte[] message, Stamp stamp) {
        byte[] line =
                (prefix + stamp.number() + " " + stamp.planned() + "\r\n")
                        .getBytes(StandardCharsets.US_ASCII);
        byte[] whole = Arrays.copyOf(line, line.length + message.length);
        System.arraycopy(message, 0, whole, line.length, message.length);
        return whole;
    }

    synchronized void acknowledge() {
        acknowledged++;
    }

    /** Removes a delivery that was not acknowledged. */
    void cancel(int account, Stamp stamp) {
        found(account, stamp);
    }

    synchronized void found(int account, Stamp stamp) {
        open.computeIfPresent(
                account,
                (_, stamps) -> {
                    stamps.remove(stamp);
                    return stamps.isEmpty() ? null : stamps;
                });
    }

    /** Fetches the stamps of a range of messages. */
    List<Stamp> stamps(Session session, int first, int last) throws Setback {
        List<Stamp> stamps = new ArrayList<>();
        session.command(
                "FETCH " + first + ":" + last + " (UID BODY.PEEK[HEADER.FIELDS (" + FIELD + ")])",
                line -> {
                    Matcher found = field.matcher(line.text());
                    if (found.find()) {
                        stamps.add(
                                new Stamp(
                                        Long.parseLong(found.group(1)),
                                        Long.parseLong(found.group(2))));
                    }
                });
        return stamps;
    }

    synchronized long acknowledged() {
        return acknowledged;
    }

    /** The accounts with open deliveries. */
    synchronized List<Integer> accounts() {
        return List.copyOf(open.keySet());
    }

    synchronized int openAt(int account) {
        return open.getOrDefault(account, Set.of()).size();
    }

    /** The open deliveries of the first {@code count} accounts. */
    synchronized long openAtFirst(int count) {
        return open.entrySet().stream()
                .filter(it -> it.getKey() < count)
                .mapToLong(it -> it.getValue().size())
                .sum();
    }
}
