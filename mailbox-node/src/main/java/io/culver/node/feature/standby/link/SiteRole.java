package io.culver.node.feature.standby.link;

/** What a site is at present. The names are stored. */
public enum SiteRole {
    /** The only role that serves users. */
    PRIMARY,
    /** Some nodes may not have stopped serving yet. */
    DEMOTING,
    /** No log can change any more. */
    DEMOTED,
    /** Its standby has everything, and is the primary now. */
    HANDED_OVER,
    /** Its standby was promoted by force. */
    FENCED,
    /** It is fenced, and the new primary has fetched its mail. */
    RESCUED,
    STANDBY,
    /** A standby that fetches nothing. */
    PAUSED;

    public boolean isStandby() {
        return this == STANDBY || this == PAUSED;
    }

    public boolean isReplaced() {
        return isFenced() || this == HANDED_OVER;
    }

    public boolean isFenced() {
        return this == FENCED || this == RESCUED;
    }

    /** Continues the words "this site is". */
    public String words() {
        return switch (this) {
            case PRIMARY -> "the primary";
            case DEMOTING -> "being demoted";
            case DEMOTED -> "demoted";
            case HANDED_OVER -> "a former primary";
            case FENCED, RESCUED -> "fenced";
            case STANDBY -> "a standby";
            case PAUSED -> "a paused standby";
        };
    }
}
