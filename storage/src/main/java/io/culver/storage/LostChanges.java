package io.culver.storage;

import java.util.Optional;

/** Changes that a store has lost although they may have been acknowledged. */
public interface LostChanges {
    /** For stores that cannot find out. */
    LostChanges NONE =
            new LostChanges() {
                @Override
                public boolean exist() {
                    return false;
                }

                @Override
                public void forget() {}
            };

    /** Whether clients may know UIDs and mod-sequences that the store would give again. */
    boolean exist();

    /** Whether they are lost as the store is a backup. Then the original may still run. */
    default boolean isBackup() {
        return false;
    }

    /**
     * Where the store's files are. A copy of them has no mark, but mostly another place. Absent if
     * the store cannot tell.
     */
    default Optional<String> place() {
        return Optional.empty();
    }

    /** To be called when every mailbox has a new UIDVALIDITY. */
    void forget();
}
