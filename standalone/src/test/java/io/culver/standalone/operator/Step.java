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
    ACT_FOR_OTHERS(1, "account acts-for-others"),
    INDEX(3, "search rebuild");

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
