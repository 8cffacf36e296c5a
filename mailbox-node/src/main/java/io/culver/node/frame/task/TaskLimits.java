package io.culver.node.frame.task;

import java.time.Duration;

/** The bounds and times of tasks. */
final class TaskLimits {
    /** Tasks that wait or run, in all. They must fit into one row. */
    static final int OPEN = 500;

    /** Those of the operator, or of one administrator. */
    static final int OPEN_OF_ADMINISTRATOR = 100;

    static final int OPEN_OF_USER = 5;

    /** Those of all users in the common queue: their imports and exports. */
    static final int OPEN_OF_ALL_USERS = OPEN / 2;

    /** Accounts with waiting tasks from which a node starts no more for users. */
    static final int WAITING_USERS = 100_000;

    /** Tasks that run on a node: this many that may take hours, and this many others. */
    static final int RUNNING_IN_LANE = 2;

    /** A task during which this many nodes have died may be the cause. */
    static final int CRASHES = 5;

    /** Repetitions after a service was unavailable: two minutes in all. */
    static final int RETRIES = 7;

    /** The same before any progress, when the caller is likely to be waiting. */
    static final int EARLY_RETRIES = 2;

    /** Doubles with each retry. */
    static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    /** Between two saves of the progress, which also find a request to cancel. */
    static final Duration SAVE = Duration.ofSeconds(2);

    /** Between two reads of the queue, and between two renewals of a node's claims. */
    static final Duration ROUND = Duration.ofSeconds(10);

    /** After this time without a renewal, other nodes take a node's tasks. */
    static final Duration SILENCE = Duration.ofMinutes(1);

    /** After this time without a renewal, the node gives them up by itself. */
    static final Duration CLAIM = Duration.ofSeconds(45);

    /** How long a node that stops waits for its tasks. */
    static final Duration STOP = Duration.ofSeconds(10);

    /** How long a task stays after its end. */
    static final Duration KEPT = Duration.ofDays(7);

    /** An ended task goes earlier if this many were started after it. */
    static final int KEPT_TASKS = 10_000;

    static final Duration SWEEP = Duration.ofHours(1);

    /** How often each node checks whether a sweep is due. */
    static final Duration SWEEP_CHECK = Duration.ofMinutes(10);

    /** Numbers in one section of the registry, which bounds its size and its tombstones. */
    static final int SECTION = 1000;

    /** Empty sections in a row after which the search for tasks ends, if their queue is damaged. */
    static final int EMPTY_SECTIONS = 5_000;

    /** Rows that are read at once. */
    static final int PAGE = 50;

    /** These three share a row. */
    static final int ARGUMENT_OCTETS = 32 * 1024;

    static final int POINT_OCTETS = 64 * 1024;
    static final int RESULT_OCTETS = 144 * 1024;
    static final int REASON_LENGTH = 1000;

    /** Proxies commonly end a request after a minute. */
    static final int WAIT_SECONDS = 50;

    /**
     * Calls of one caller that wait on a node. Each reads its task every second, also if its client
     * has gone.
     */
    static final int WAITS = 200;

    private TaskLimits() {}
}
