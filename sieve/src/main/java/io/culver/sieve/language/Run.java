package io.culver.sieve.language;

import io.culver.sieve.delivery.Account;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome.SeenId;
import io.culver.sieve.delivery.RunLimits;
import io.culver.sieve.syntax.Position;
import io.culver.sieve.syntax.SieveException;
import io.culver.sieve.syntax.SieveLimits;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of one execution of a script. */
public final class Run implements AutoCloseable {
    private final Delivery delivery;
    private final Account account;
    private final Clock clock;
    private final MailHeader header;
    private final ActionList actions = new ActionList(this);
    private final List<SeenId> seen = new ArrayList<>();
    private final Map<Class<?>, Object> states = new HashMap<>();
    private Variables variables = Variables.create();
    private @Nullable MimeParts parts;
    private Position position = Position.START;
    private long steps;

    /** The script that runs: 0, or the number of its inclusion. */
    private int script;

    private int inclusions;

    Run(Delivery delivery, Account account, Clock clock, MailHeader header) {
        this.delivery = delivery;
        this.account = account;
        this.clock = clock;
        this.header = header;
        steps = limits().steps();
    }

    public Delivery delivery() {
        return delivery;
    }

    public RunLimits limits() {
        return delivery.environment().limits();
    }

    public Account account() {
        return account;
    }

    public Clock clock() {
        return clock;
    }

    public MailHeader header() {
        return header;
    }

    public MimeParts parts() {
        if (parts == null) {
            parts = new MimeParts(this);
        }
        return parts;
    }

    public ActionList actions() {
        return actions;
    }

    public Variables variables() {
        return variables;
    }

    /** Runs an included script with its own variables. */
    public Command.Flow run(Command included, Variables own) {
        Variables outer = variables;
        Position at = position;
        variables = own;
        int including = script;
        script = ++inclusions;
        Command.Flow flow = included.run(this);
        script = including;
        variables = outer;
        position = at;
        return flow;
    }

    /** Adds an id to record after the delivery has succeeded. */
    public void remember(SeenId id) {
        if (seen.size() >= SieveLimits.SEEN_IDS_MAX) {
            throw error(
                    "there are more than " + SieveLimits.SEEN_IDS_MAX + " tests for duplicates");
        }
        seen.add(id);
    }

    List<SeenId> seen() {
        return seen;
    }

    /** The state that an extension has in this run; the first call creates it. */
    public <T> T state(Class<T> type, Supplier<T> initial) {
        return type.cast(states.computeIfAbsent(type, key -> initial.get()));
    }

    void begin(Position command) {
        position = command;
        spend(1);
    }

    /** Takes steps from the budget of the run. */
    public void spend(long count) {
        steps -= count;
        if (steps < 0) {
            throw error("the script takes too long for this message");
        }
    }

    /** An error in the current command. */
    public SieveException error(String text) {
        return new SieveException(position, text);
    }

    @Override
    public void close() {
        if (parts != null) {
            parts.close();
        }
    }

    int script() {
        return script;
    }
}
