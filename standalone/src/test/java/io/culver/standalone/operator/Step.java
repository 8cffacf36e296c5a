package io.culver.standalone.operator;

import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What the simulated operator and the clients do. */
enum Step {
    DELIVER(14),
    EXPUNGE(3),
    ADD(4, "account add"),
    RENAME(3, "account rename"),
    DELETE(2, "account delete"),
    UNDELETE(3, "account undelete"),
    PACK(5, "account pack"),
    UNPACK(7, "account unpack"),
    MOVE(4, "account move"),
    CANCEL(2),
    BACK_UP(3, "backup"),
    RESTORE(3),
    DECLARE_ORIGINAL(2, "account resync", "cluster adopt", "objects adopt"),
    IMPORT(3, "import"),
    TO_BUCKET(3, "objects move"),
    FROM_BUCKET(1, "objects return"),
    TASK(2, "task cancel"),
    KILL(3),

    /** Each seed has one of these two. */
    SWITCH_SITES(
            0,
            "site add",
            "site follow",
            "site pause",
            "site resume",
            "site reinit",
            "site demote",
            "site remove"),
    LOSE_SITE(0, "site promote", "site rescue"),
    SHARE(3, "mailbox share"),
    LOCK_OUT(2, "console lock-out"),
    HAND_NAME_ON(1),
    ACT_FOR_OTHERS(1, "account acts-for-others"),
    /** Enables encryption, or else rotates its key. */
    ENCRYPT(2, "encryption enable", "encryption rotate"),
    INDEX(3, "search rebuild"),

    /** Only {@link HoldSimulation} takes the following steps, as they need time to pass. */
    WAIT(0),
    OUTWAIT_RETENTION(0),
    EXPIRE(0, "account expiry"),
    SET_RETENTION(0, "account retention"),
    DROP_PAST(0),
    DELETE_MAILBOX(0, "mailbox delete"),
    BRING_BACK(
            0,
            "account bring-back",
            "account restore",
            "account undo",
            "message undelete",
            "timeline undo"),
    DELETE_NOW(0),
    ERASE(0, "site erase"),
    REMOVE_DOMAIN(0, "domain remove"),
    FOLLOW(0, "account open"),
    ROTATE_KEY(0, "encryption retire"),
    HOLD(0, "hold add"),
    RELEASE(0, "hold release", "hold approve", "hold withdraw"),
    SEARCH(0, "hold search"),
    EXPORT(0, "hold export");

    /** Those that can come while a task waits. */
    static final List<Step> MEANWHILE = List.of(DELIVER, ADD, RENAME, DELETE, UNDELETE, KILL);

    private final int weight;
    private final String commands;

    Step(int weight, String... commands) {
        this.weight = weight;
        this.commands = String.join(",", commands);
    }

    /** The names of the operations that it runs. */
    Stream<String> commands() {
        return Stream.of(commands.split(",")).filter(it -> !it.isEmpty());
    }

    static Step any(RandomGenerator random) {
        List<Step> lots =
                Stream.of(values())
                        .flatMap(it -> Collections.nCopies(it.weight, it).stream())
                        .toList();
        return lots.get(random.nextInt(lots.size()));
    }
}
