package io.culver.perf.scale;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cases of {@code perf/scale}, in the order in which they run: first those that rest. */
public enum ScaleCase {
    DIRECTORY("a small and a large directory of accounts", Kind.COUNTS, DirectoryCase::run),
    IDLE("idle clients on one and on several front ends", Kind.COUNTS, IdleCase::run),
    MEMORY(
            "more accounts than heap: a delivery to each, all in IDLE, a storm",
            Kind.COUNTS,
            MemoryCase::run),
    DELIVERY(
            "mail for accounts of 10,000 messages that are not in memory",
            Kind.COUNTS,
            DeliveryCase::run),
    ALL_ACCOUNTS(
            "three nodes verify all accounts, and are killed",
            Kind.LONG_COUNTS,
            AllAccountsCases::verify),
    RESTORED("the first login after a restore", Kind.LONG_COUNTS, AllAccountsCases::firstLogin),
    FEATURES(
            "deliveries with four receivers and all else switched on",
            Kind.LONG_COUNTS,
            EventCases::features),
    LISTS(
            "a small domain beside many accounts; many deleted uploads and tasks",
            Kind.LONG_COUNTS,
            RegistryCases::lists),
    TASKS("an operator starts many tasks at once", Kind.LONG_COUNTS, RegistryCases::tasks),
    USER_TASKS("many users bring mail back at once", Kind.LONG_COUNTS, RegistryCases::userTasks),
    STREAM(
            "a stream of events: one large change, and many accounts",
            Kind.LONG_COUNTS,
            EventCases::stream),
    VERSIONS(
            "the cluster changes beside nodes of earlier versions",
            Kind.LONG_COUNTS,
            VersionsCase::run),
    NODES("more and more nodes, with equal load for each", Kind.TIMES, NodeCases::costs),
    THROUGHPUT("more and more capped nodes, at full load", Kind.TIMES, NodeCases::throughput),
    JOIN("a mailbox node joins", Kind.TIMES, ChangeCases::join),
    RESTART("all mailbox nodes restart in turn", Kind.TIMES, ChangeCases::restart),
    DRAIN("a front end drains", Kind.TIMES, ChangeCases::drain),
    OVERLOAD("three times the load that a node can serve", Kind.TIMES, OverloadCases::overload),
    GREEDY(
            "two accounts send costly requests on all their connections",
            Kind.TIMES,
            OverloadCases::greedy),
    DEVICES("one user with ten devices, beside a light neighbour", Kind.TIMES, DevicesCase::run),
    SLOW_CLIENTS(
            "3,000 clients download slowly; then 1,000 upload slowly",
            Kind.TIMES,
            SlowClientsCase::run),
    RING(
            "a Cassandra node joins, one is replaced, a repair runs, during a storm",
            Kind.LONG_TIMES,
            RingCase::run),
    KILL("a mailbox node is killed", Kind.UPSET, UpsetCases::kill),
    SLOW_STORE("Cassandra answers after 5 s", Kind.UPSET, UpsetCases::slowStore),
    RECONNECT(
            "a front end is killed, and all reconnect at once", Kind.UPSET, UpsetCases::reconnect),
    FLAPPING("a mailbox node comes and goes every ten seconds", Kind.UPSET, UpsetCases::flapping),
    SMALL_HEAP(
            "heaps are too small for an account and for the clients",
            Kind.UPSET,
            SmallHeapCase::run),
    OBJECTS("old mail moves to a bucket while people work", Kind.UPSET, ObjectsCase::run);

    private enum Kind {
        /** May run beside a case that rests. */
        COUNTS,
        /** Needs the machine for itself. */
        TIMES,
        /** Takes minutes at any size, so a quick run has it only if it is named. */
        LONG_COUNTS,
        LONG_TIMES,
        /** Runs only if it is named. */
        UPSET
    }

    private interface Body {
        void run(Trial trial) throws Exception;
    }

    private final String title;
    private final Kind kind;

    @SuppressWarnings("ImmutableEnumChecker") // references to static methods
    private final Body body;

    ScaleCase(String title, Kind kind, Body body) {
        this.title = title;
        this.kind = kind;
        this.body = body;
    }

    static ScaleCase parse(String text) {
        return Stream.of(values())
                .filter(it -> it.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no such case: " + text));
    }

    /** The cases of a run that names none. */
    static Set<ScaleCase> usual(boolean isQuick) {
        return Stream.of(values())
                .filter(it ->
                        switch (it.kind) {
                            case COUNTS, TIMES -> true;
                            case LONG_COUNTS, LONG_TIMES -> !isQuick;
                            case UPSET -> false;
                        })
                .collect(Collectors.toSet());
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String title() {
        return title;
    }

    boolean isTimed() {
        return kind != Kind.COUNTS && kind != Kind.LONG_COUNTS;
    }

    void run(Trial trial) throws Exception {
        body.run(trial);
    }
}
