package io.culver.transfer.migration;

import io.culver.model.DataSize;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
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

/**
 * Messages of one folder of the other server, fetched by one command if all goes well.
 *
 * <p>If the connection is lost, the missing messages are fetched over a new one. If an attempt
 * brings no message at all, the first missing message is fetched alone. If the server cannot send
 * that message, or ends the connection over it, the message is left out, and the others follow.
 */
final class MessageBatch implements MailSource {
    private static final String ITEMS = "(UID FLAGS INTERNALDATE BODY.PEEK[])";

    /** A message that is fetched alone is left out after this many lost connections. */
    private static final int LOST_ALONE_MAX = 2;

    private final RemoteMail mail;
    private final RemoteFolder folder;
    private final long uidValidity;
    private final Map<Uid, RemoteMessage> missing = new LinkedHashMap<>();
    private final DataSize size;
    private final RenumberedMessages renumbered;
    private final MigrationListener listener;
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
        this.mail = mail;
        this.folder = folder;
        this.uidValidity = uidValidity;
        listed.forEach(it -> missing.put(it.uid(), it));
        this.size = new DataSize(listed.stream().mapToLong(RemoteMessage::size).sum());
        this.renumbered = renumbered;
        this.listener = listener;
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
        List.copyOf(missing.values()).stream()
                .filter(it -> it.size() > MAX_MESSAGE.octets())
                .forEach(it -> leaveOut(it, tooLarge(it.size())));
        boolean isAlone = false;
        int lostAlone = 0;
        while (!missing.isEmpty()) {
            RemoteMessage first = missing.values().iterator().next();
            int before = missing.size();
            try {
                fetch(isAlone ? List.of(first) : List.copyOf(missing.values()), visitor);
                if (isAlone && missing.containsKey(first.uid())) {
                    leaveOutUnsent(first);
                }
            } catch (ChangedException | RemoteMail.GivenUpException e) {
                failure = e; // thrown later, after the messages so far have been stored
                return;
            } catch (ServerRefusedException e) {
                if (isAlone) {
                    leaveOut(first, "the server refuses it: " + e.getMessage());
                }
            } catch (IOException e) {
                if (isAlone && missing.size() == before && ++lostAlone == LOST_ALONE_MAX) {
                    leaveOut(first, "the server ends the connection over it: " + e.getMessage());
                    mail.leftOutMessage();
                }
            }
            boolean isProgress = missing.size() < before;
            isAlone = !isProgress;
            lostAlone = isProgress ? 0 : lostAlone;
        }
    }

    private void fetch(Collection<RemoteMessage> messages, MailVisitor visitor) throws IOException {
        fetch(messages, ITEMS, it -> accept(it, visitor));
    }

    /**
     * The server answered OK without the message: either it is expunged, or the server is broken.
     */
    private void leaveOutUnsent(RemoteMessage message) throws IOException {
        boolean[] exists = new boolean[1];
        fetch(List.of(message), "(UID)", it -> exists[0] |= it.uid().equals(message.uid()));
        if (exists[0]) {
            leaveOut(message, "the server lists it, but does not send it");
        }
        missing.remove(message.uid());
    }

    private void fetch(
            Collection<RemoteMessage> messages,
            String items,
            RemoteConnection.MessageConsumer consumer)
            throws IOException {
        UidSet.Builder uids = UidSet.builder();
        messages.forEach(it -> uids.add(it.uid()));
        mail.request(connection -> {
            examine(connection);
            connection.fetch(uids.build(), items, consumer, _ -> {});
            return true;
        });
    }

    private void examine(RemoteConnection connection) throws IOException {
        try {
            if (connection.examine(folder.name()) == uidValidity) {
                return;
            }
        } catch (ServerRefusedException _) {
            // Deleted: the folder is listed again, which reports it.
        }
        throw new ChangedException();
    }

    private void accept(RemoteMessage message, MailVisitor visitor) {
        RemoteMessage listed = missing.get(message.uid());
        if (listed == null || message.content().isEmpty()) {
            return; // an unsolicited response about changed flags
        }
        Octets content = message.content().get();
        if (content.size() == 0) {
            leaveOut(listed, "the server sends no content");
            return;
        }
        if (content.size() > MAX_MESSAGE.octets()) {
            leaveOut(listed, tooLarge(content.size()));
            return;
        }
        missing.remove(message.uid());
        mail.resetAttempts();
        listener.fetched(listed.size());
        String sha256 = ContentDigest.of(content);
        fetched.put(
                where(listed),
                MigratedMessages.entry(uidValidity, listed, sha256, message.flags()));
        if (!renumbered.claim(sha256)) {
            visitor.message(
                    new FoundMessage(
                            where(listed),
                            content,
                            message.flags(),
                            message.date().or(listed::date),
                            folder.mailbox()));
        }
    }

    private static String tooLarge(long octets) {
        return "its " + octets + " octets are more than the limit of " + MAX_MESSAGE.octets();
    }

    private void leaveOut(RemoteMessage message, String reason) {
        missing.remove(message.uid());
        listener.leftOut(where(message), reason);
    }

    private String where(RemoteMessage message) {
        return folder.name() + ", UID " + message.uid().value();
    }

    /** The folder was deleted or got a new UIDVALIDITY, so the listed UIDs are invalid. */
    static final class ChangedException extends ServerRefusedException {
        private static final long serialVersionUID = 1L;

        ChangedException() {
            super("the folder has a new UIDVALIDITY each time it is opened");
        }
    }
}
