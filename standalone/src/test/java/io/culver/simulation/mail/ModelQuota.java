package io.culver.simulation.mail;

/** The quota of the simulated account. */
public record ModelQuota(long messages, long octets, long mailboxes) {
    public static final long UNLIMITED = Long.MAX_VALUE / 2;

    /** Whether messages can be added; adding none is always allowed. */
    boolean allows(long heldMessages, long moreMessages, long heldOctets, long moreOctets) {
        return (moreMessages == 0 || heldMessages + moreMessages <= messages)
                && (moreOctets == 0 || heldOctets + moreOctets <= octets);
    }
}
