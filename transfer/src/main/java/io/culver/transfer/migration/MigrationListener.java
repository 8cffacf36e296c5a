package io.culver.transfer.migration;

/** Is notified of the progress and the problems of one account's import. */
public interface MigrationListener {
    /** A message or folder was not imported. */
    void leftOut(String where, String reason);

    /** A notice for the user, such as a lost connection or a skipped folder. */
    void note(String where, String what);

    /** More messages will be fetched; {@code octets} is their size according to the server. */
    void found(long octets);

    /** Messages of this size have been fetched. */
    void fetched(long octets);
}
