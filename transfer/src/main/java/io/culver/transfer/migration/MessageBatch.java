package io.culver.transfer.migration;

import io.culver.model.DataSize;
import io.culver.model.Octets;
import io.culver.transfer.mailfile.ContentDigest;
import io.culver.transfer.mailfile.FoundMessage;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.MailVisitor;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Messages of one folder of the other server, as a source for an import. */
final class MessageBatch implements MailSource {
    private final MessageFetch fetch;
    private final RemoteFolder folder;
    private final long uidValidity;
    private final DataSize size;
    private final RenumberedMessages renumbered;
    private final Map<String, MigratedMessages.Entry> fetched = new LinkedHashMap<>();

    private @Nullable IOException failure; // null if the batch was not cut short

    /**
     * @param listed the messages to fetch, without contents
     * @param renumbered messages that were imported earlier under other UIDs
     */
    MessageBatch(
            RemoteMail mail,
            RemoteFolder folder,
            long uidValidity,
            Collection<RemoteMessage> listed,
            RenumberedMessages renumbered,
            MigrationListener listener) {
        this.fetch = new MessageFetch(mail, folder.name(), uidValidity, listed, listener);
        this.folder = folder;
        this.uidValidity = uidValidity;
        this.size = new DataSize(listed.stream().mapToLong(RemoteMessage::size).sum());
        this.renumbered = renumbered;
    }

    @Override
    public String describe() {
        return folder.name();
    }

    @Override
    public DataSize size() {
        return size;
    }

    /**
     * The messages that have been imported, now or earlier under other UIDs.
     *
     * @param refused the places of those that the account has refused: the next run tries again
     */
    List<MigratedMessages.Entry> fetched(Set<String> refused) {
        fetched.keySet().removeAll(refused);
        return List.copyOf(fetched.values());
    }

    /** Throws the exception that ended {@link #read} early, if there was one. */
    void throwFailure() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void read(MailVisitor visitor) {
        try {
            fetch.fetchAll((listed, message) -> accept(listed, message, visitor));
        } catch (IOException e) {
            failure = e; // thrown later, after the messages so far have been stored
        }
    }

    private void accept(RemoteMessage listed, RemoteMessage message, MailVisitor visitor) {
        Octets content = message.content().orElseThrow();
        String sha256 = ContentDigest.of(content);
        fetched.put(
                fetch.where(listed),
                MigratedMessages.entry(uidValidity, listed, sha256, message.flags()));
        if (!renumbered.claim(sha256)) {
            visitor.message(
                    new FoundMessage(
                            fetch.where(listed),
                            content,
                            message.flags(),
                            message.date().or(listed::date),
                            folder.mailbox()));
        }
    }
}
