package io.culver.storage.catalogue;

/**
 * Whose rows are, and what happens to them when their owner is copied, renamed or erased.
 *
 * @param rename what a new login name does to them, in words
 * @param newLife what a restore or a resynchronization does to them, in words. ADR 0067
 */
public record Fate(
        Holder holder,
        Standby standby,
        Pack pack,
        Erasure erasure,
        Hold hold,
        Rescue rescue,
        String rename,
        String newLife) {
    /** For rows that have neither a login name nor a number of a log. */
    public static final String KEPT = "kept";

    /** Whose the rows are. */
    public enum Holder {
        ACCOUNT,
        DOMAIN,
        INSTALLATION
    }

    /** How a standby gets the rows. */
    public enum Standby {
        /** It fetches them. Only a primary may change them. */
        SHIPPED,
        /** It builds its own from what it has fetched. */
        DERIVED,
        /** Each site has its own. */
        LOCAL
    }

    /** What a pack and a move do with the rows. */
    public enum Pack {
        /** They arrive as they are. */
        CARRIED,
        /** The destination builds its own from what has arrived. */
        REBUILT,
        /** They would not work elsewhere. The user would miss them, so the command names them. */
        DROPPED,
        /** They describe this installation, or its own work on the account. */
        STAYS
    }

    /** What a legal hold on an account does with its rows. */
    public enum Hold {
        /** They neither expire nor are erased, and an export has what they say. */
        EXPORTED,
        /** They are not erased while the hold lasts. */
        RETAINED,
        /** They go as they would without a hold. */
        IGNORED
    }

    /** What a rescue does with the changes that a lost primary has made to the rows. */
    public enum Rescue {
        /** It compares them together with their account. */
        WITH_ACCOUNT,
        /** It compares each row, and repeats or reports the change. */
        AS_SETTING,
        /** Nothing: they follow from other rows, or describe the lost site's own work. */
        SKIPPED
    }

    public static Fate ofAccount(
            Standby standby, Pack pack, Hold hold, Rescue rescue, Erasure erasure) {
        return new Fate(Holder.ACCOUNT, standby, pack, erasure, hold, rescue, KEPT, KEPT);
    }

    /** Holds are placed on accounts only. */
    public static Fate ofDomain(Standby standby, Rescue rescue, Erasure erasure) {
        return new Fate(
                Holder.DOMAIN, standby, Pack.STAYS, erasure, Hold.IGNORED, rescue, KEPT, KEPT);
    }

    public static Fate ofInstallation(Standby standby, Rescue rescue, Erasure erasure) {
        return new Fate(
                Holder.INSTALLATION,
                standby,
                Pack.STAYS,
                erasure,
                Hold.IGNORED,
                rescue,
                KEPT,
                KEPT);
    }

    public Fate onRename(String effect) {
        return new Fate(holder, standby, pack, erasure, hold, rescue, effect, newLife);
    }

    public Fate inNewLife(String effect) {
        return new Fate(holder, standby, pack, erasure, hold, rescue, rename, effect);
    }
}
