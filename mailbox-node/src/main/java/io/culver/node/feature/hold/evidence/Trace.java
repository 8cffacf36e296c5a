package io.culver.node.feature.hold.evidence;

import io.culver.mailbox.domain.NewMessage;
import io.culver.model.EmailId;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.Author;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What an account's log says about one content. */
final class Trace {
    private static final String MORE = "…";

    /** Whether a folder has the content. */
    enum State {
        PRESENT,
        DELETED,
        /** The log is damaged, or a restore has lost the entry that added it. */
        UNKNOWN
    }

    /** An expunge, or the deletion of a mailbox. */
    record Removal(Instant time, boolean isExpiry, Author author) {}

    private final EmailId email;
    private Optional<Instant> received = Optional.empty();
    private List<String> folders = List.of();
    private List<String> earlier = List.of();
    private Optional<Removal> removal = Optional.empty();
    private boolean isDoubted;

    Trace(EmailId email) {
        this.email = email;
    }

    void findIn(MailboxName folder, NewMessage message) {
        folders = plus(folders, folder);
        date(message);
    }

    void passThrough(MailboxName folder, NewMessage message) {
        earlier = plus(earlier, folder);
        date(message);
    }

    private void date(NewMessage message) {
        if (received.isEmpty()) {
            received = Optional.of(message.internalDate().instant());
        }
    }

    void remove(Removal latest) {
        removal = Optional.of(latest);
    }

    /** Notes that later entries could not be read. */
    void doubt() {
        isDoubted = true;
    }

    private static List<String> plus(List<String> names, MailboxName folder) {
        if (names.size() > EvidenceLimits.FOLDERS || names.contains(folder.value())) {
            return names;
        }
        List<String> more = new ArrayList<>(names);
        more.add(names.size() < EvidenceLimits.FOLDERS ? folder.value() : MORE);
        return List.copyOf(more);
    }

    EmailId email() {
        return email;
    }

    /** Absent if the readable part of the log does not name the content. */
    Optional<Instant> received() {
        return received;
    }

    State state() {
        if (!folders.isEmpty()) {
            return State.PRESENT;
        }
        return isDoubted || received.isEmpty() ? State.UNKNOWN : State.DELETED;
    }

    List<String> folders() {
        return folders;
    }

    List<String> earlierFolders() {
        return earlier.stream().filter(it -> it.equals(MORE) || !folders.contains(it)).toList();
    }

    /** The removal of its last copy. */
    Optional<Removal> deletion() {
        return removal.filter(_ -> state() == State.DELETED);
    }
}
