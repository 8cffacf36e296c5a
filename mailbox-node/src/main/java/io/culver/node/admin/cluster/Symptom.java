package io.culver.node.admin.cluster;

import io.culver.mailbox.store.Encryption;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * A part that is there, but slow or wrong.
 *
 * @param part {@code mailbox}, {@code search}, {@code cassandra}, {@code store}, {@code bucket},
 *     {@code ldap}, {@code relay}, {@code webhook}, {@code key}, {@code front-end}, {@code spool},
 *     {@code index} or {@code peer}
 * @param name of the node, bucket, receiver, peer or process, or the setting and fingerprint of a
 *     key; empty for the other parts
 * @param millis the delay, or how far the clock is ahead; otherwise 0
 * @param by a process that avoids the node, the error for which the store cannot write, or the
 *     feature that the kernel lacks
 * @param passedOver whether the answering node sends it no work
 */
public record Symptom(
        Kind kind, String part, String name, long millis, Optional<String> by, boolean passedOver) {
    private static final String LOST_KEY =
            "the store lacks it; run 'culver encryption recover-key', or erase the account again if it was shredded. 'culver encryption status' has the names";

    public enum Kind {
        SLOW,
        SLOW_STORE,
        NO_STORE,
        RECOVERING,
        AVOIDED,
        CLOCK,
        FAILING,
        MISSING,
        READ_ONLY,
        FULL,
        FAILED_WRITE,
        UNCONFINED,
        UNPROTECTED,
        REFUSED,
        PLAIN
    }

    static Symptom of(Kind kind, String part, String name, Duration time, boolean passedOver) {
        return new Symptom(kind, part, name, time.toMillis(), Optional.empty(), passedOver);
    }

    static Symptom of(Kind kind, String part, String name) {
        return of(kind, part, name, Duration.ZERO, false);
    }

    boolean refusesMail() {
        return kind == Kind.READ_ONLY || kind == Kind.FULL;
    }

    /** Whether the key is missing in the store, so that no node's file can help. */
    public boolean isOfDataKey() {
        return kind == Kind.MISSING && name.startsWith(Encryption.DATA_KEY_OF);
    }

    /** The part and its name, for people. */
    public String subject() {
        return switch (part) {
            case "mailbox", "search", "cassandra" -> (part + " node " + name).strip();
            case "front-end", "peer" -> name;
            case "key" -> isOfDataKey() ? name : "key " + name;
            default -> (part + " " + name).strip();
        };
    }

    /** The delay or the clock's error, such as {@code 1.5 s}. */
    public String time() {
        return String.format(Locale.ROOT, "%.1f s", Math.abs(millis) / 1000.0);
    }

    String line() {
        String state =
                switch (kind) {
                    case SLOW -> millis == 0 ? "slow" : "slow, needs " + time();
                    case SLOW_STORE -> "slow, needs " + time() + " to the store";
                    case NO_STORE -> "gets no answer from the store";
                    case RECOVERING -> "was slow, and returns once it stays sound";
                    case AVOIDED -> "not reached or passed over by " + by.orElse("");
                    case FAILING -> "has failed in the last minute";
                    case MISSING ->
                            isOfDataKey()
                                    ? LOST_KEY
                                    : "the store needs it, but a mailbox node lacks it";
                    case READ_ONLY ->
                            "cannot write ("
                                    + by.orElse("")
                                    + "); changes fail, and new mail waits";
                    case FULL -> "its disk is full; new mail waits";
                    case FAILED_WRITE -> "a write has failed in the last minute";
                    case UNCONFINED ->
                            "its workers read documents unconfined, as %s is unavailable"
                                    .formatted(by.orElse(""));
                    case UNPROTECTED ->
                            "outside culver.private-networks, without verified TLS; mail or passwords are exposed";
                    case REFUSED ->
                            "outside culver.private-networks, without verified TLS; its connections are refused";
                    case PLAIN ->
                            "should be encrypted, but stores mail in plain; run 'culver encryption enable'";
                    case CLOCK -> "its clock is " + time() + (millis > 0 ? " ahead" : " behind");
                };
        return subject() + ": " + state + (passedOver ? "; passed over" : "");
    }
}
