package io.culver.node.cut;

/** What happens at one write of an operation. */
enum Fault {
    /** The store refuses it. */
    REFUSED,

    /** The node never reaches the store again. */
    DEAD,

    /** It is made, but its outcome is reported as unknown. */
    UNKNOWN,

    /** The node hangs until its caller has given up, and has worked at the other node. */
    PAUSED,

    /** The node hangs for a moment, in which the other node gets the same request. */
    OVERTAKEN
}
