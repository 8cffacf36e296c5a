package io.culver.transfer.mailfile;

/** Receives the folders and messages of a source. */
public interface MailVisitor {
    /** Called for each folder, also an empty one, before its messages. */
    void folder(FoundFolder folder);

    void message(FoundMessage message);

    /** A message or file was left out, or is incomplete. {@code where} names it for the user. */
    void damaged(String where, String reason);

    /** Something was skipped that is not mail, or that the owner had deleted. */
    default void skipped(String where, String reason) {}

    /** How many octets of the source have been read so far. */
    void progress(long octets);
}
