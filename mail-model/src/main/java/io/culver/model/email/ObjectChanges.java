package io.culver.model.email;

import java.util.List;

/**
 * The numbers of the objects of one type that have changed. RFC 8620 §5.2
 *
 * @param reached where the next call continues
 * @param isOnlyCounts whether updated mailboxes differ in nothing else
 */
public record ObjectChanges(
        String reached,
        List<Long> created,
        List<Long> updated,
        List<Long> destroyed,
        boolean isOnlyCounts) {
    /** The names are sent. */
    public enum Type {
        MAILBOX,
        THREAD,
        EMAIL
    }
}
