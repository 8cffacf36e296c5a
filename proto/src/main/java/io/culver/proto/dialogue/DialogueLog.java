package io.culver.proto.dialogue;

import io.culver.model.AccountId;
import io.culver.proto.log.LogText;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dialogue of one connection. It is off, or written to the log, or its last lines are held
 * because a rule may select its account once that is known. Callers leave out what is secret; this
 * class bounds and escapes the rest. Not thread-safe.
 */
public final class DialogueLog {

    public static final String LOGGER = "io.culver.dialogue";

    /** Stands for what is left out. It has no length, which would say something of a password. */
    public static final String HIDDEN = "<hidden>";

    private static final Logger log = LoggerFactory.getLogger(LOGGER);

    private final DialogueRules rules;
    private final String protocol;

    /** Null unless lines are written. */
    private @Nullable AppliedRule applied;

    /** Null unless lines are held. */
    private @Nullable Deque<String> held;

    /**
     * @param protocol such as IMAP
     */
    public DialogueLog(DialogueRules rules, String protocol) {
        this.rules = rules;
        this.protocol = protocol;
    }

    /** Whether {@link #update} may change anything. */
    public boolean needsUpdate() {
        return isOn() || !rules.isEmpty();
    }

    /**
     * Begins or ends logging, as the rules say now.
     *
     * @param addresses the client's, and those that it has reported as a proxy
     * @param accounts those that the connection uses
     * @param mayGetAccount whether the lines from here on may turn out to concern another account
     */
    public void update(
            List<InetAddress> addresses, List<AccountId> accounts, boolean mayGetAccount) {
        AppliedRule before = applied;
        AppliedRule now = rules.find(addresses, accounts).orElse(null);
        if (now == null) {
            if (before != null) {
                note("Logging ends");
            }
            applied = null;
            if (!mayGetAccount || !rules.selectsAccounts()) {
                held = null;
            } else if (held == null) {
                held = new ArrayDeque<>();
            }
        } else if (now != before) {
            applied = now;
            String address = addresses.getLast().getHostAddress();
            note(
                    "%s from %s, logged for %s"
                            .formatted(protocol, address, now.rule().target().name()));
            if (held != null) {
                held.forEach(this::write);
                held = null;
            }
        }
    }

    /** Drops the lines that are held, as they concerned other accounts. */
    public void dropHeld() {
        held = null;
    }

    /** Whether lines are wanted. */
    public boolean isOn() {
        return held != null || (applied != null && applied.hasRoom());
    }

    /** Whether the operator has asked for the texts of messages and scripts. */
    public boolean showsTexts() {
        return applied != null && applied.rule().showsTexts();
    }

    /**
     * Adds a command or a response.
     *
     * @param octets one character for each, without CRLF
     */
    public void line(Side side, String octets) {
        add(side.letter() + ": ", octets);
    }

    /** Adds a line of a message or script. Its prefix tells it from commands and responses. */
    void textLine(Side side, String octets) {
        add(side.letter() + "| ", octets);
    }

    private void add(String prefix, String octets) {
        if (isOn()) {
            boolean isCut = octets.length() > DialogueLimits.LINE;
            String shown = isCut ? octets.substring(0, DialogueLimits.LINE) : octets;
            write(prefix + LogText.escaped(shown) + (isCut ? "<cut>" : ""));
        }
    }

    /** Adds an event that is no line, such as the end of the connection. */
    public void note(String text) {
        if (isOn()) {
            write("-- " + text);
        }
    }

    private void write(String line) {
        if (applied == null) {
            hold(line);
        } else if (applied.hasRoom()) {
            log.info(line);
            if (applied.isFilledBy(line.length() + DialogueLimits.LINE_OVERHEAD)) {
                log.info("-- The limit is reached; start the dialogue again to log more");
            }
        }
    }

    private void hold(String line) {
        if (held != null) {
            held.addLast(line);
            while (held.stream().mapToInt(String::length).sum() > DialogueLimits.HELD) {
                held.removeFirst();
            }
        }
    }
}
