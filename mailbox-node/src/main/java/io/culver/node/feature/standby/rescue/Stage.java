package io.culver.node.feature.standby.rescue;

/**
 * The stages of a rescue, in their order. Each covers all accounts before the next begins. The
 * names are stored.
 */
public enum Stage {
    /** Comes first, as one account's groups and credentials open the mail of others. */
    REVOCATIONS,
    MAIL,
    /** Changes nothing, so an interruption loses no line of its file. */
    COMMANDS
}
