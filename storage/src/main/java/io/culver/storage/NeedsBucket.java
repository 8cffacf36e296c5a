package io.culver.storage;

/**
 * The mark of a store of which some mail may be in a bucket only. Versions that would take such
 * mail for expunged refuse to open the store.
 */
public interface NeedsBucket {
    boolean isSet();

    /** Durable when it returns. */
    void set(boolean isNeeded);
}
