package io.culver.transfer.migration;

import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.transfer.mailfile.MailSource;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Messages of one folder of the other server, fetched by one command if all goes well.
 *
 * <p>If the connection is lost, the missing messages are fetched over a new one. If an attempt
 * brings no message at all, the first missing message is fetched alone. If the server cannot send
 * that message, or ends the connection over it, the message is left out, and the others follow.
 */
final class MessageFetch {
    private static final String ITEMS = "(UID FLAGS INTERNALDATE BODY.PEEK[])";

    /** A full disk leaves such messages. They have nothing that could be lost. */
    static final String EMPTY = "is empty, and is not taken over";

    /** A message that is fetched alone is left out after this many lost connections. */
    private static final int LOST_ALONE_MAX = 2;

    private final RemoteMail mail;
    private final String folder;
    private final long uidValidity;
    private final Map<Uid, RemoteMessage> missing = new LinkedHashMap<>();
    private final MigrationListener listener;

    /**
     * @param folder its name there
     * @param listed the messages to fetch, without contents
     */
    MessageFetch(
            RemoteMail mail,
            String folder,
            long uidValidity,
            Collection<RemoteMessage> listed,
            MigrationListener listener) {
        this.mail = mail;
        this.folder = folder;
        this.uidValidity = uidValidity;
        listed.forEach(it -> missing.put(it.uid(), it));
        this.listener = listener;
    }

    /**
     * Passes on each message with its content, and with what was listed of it.
     *
     * @throws ChangedException if the listed UIDs have become invalid
     * @throws IOException if the server stays away
     */
    void fetchAll(BiConsumer<RemoteMessage, RemoteMessage> visitor) throws IOException {
        List.copyOf(missing.values()).stream()
                .filter(it -> it.size() > MailSource.MAX_MESSAGE.octets())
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
                throw e;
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

    private void fetch(
            Collection<RemoteMessage> messages, BiConsumer<RemoteMessage, RemoteMessage> visitor)
            throws IOException {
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
            if (connection.examine(folder) == uidValidity) {
                return;
            }
        } catch (ServerRefusedException _) {
            // Deleted: the folder is listed again, which reports it.
        }
        throw new ChangedException();
    }

    private void accept(RemoteMessage message, BiConsumer<RemoteMessage, RemoteMessage> visitor) {
        RemoteMessage listed = missing.get(message.uid());
        if (listed == null || message.content().isEmpty()) {
            return; // an unsolicited response about changed flags
        }
        Octets content = message.content().get();
        if (content.size() == 0 && listed.size() == 0) {
            missing.remove(message.uid());
            listener.note(where(listed), EMPTY);
            return;
        }
        if (content.size() == 0) {
            leaveOut(listed, "the server sends no content");
            return;
        }
        if (content.size() > MailSource.MAX_MESSAGE.octets()) {
            leaveOut(listed, tooLarge(content.size()));
            return;
        }
        missing.remove(message.uid());
        mail.resetAttempts();
        listener.fetched(listed.size());
        visitor.accept(listed, message);
    }

    private static String tooLarge(long octets) {
        return "its "
                + octets
                + " octets are more than the limit of "
                + MailSource.MAX_MESSAGE.octets();
    }

    private void leaveOut(RemoteMessage message, String reason) {
        missing.remove(message.uid());
        listener.leftOut(where(message), reason);
    }

    String where(RemoteMessage message) {
        return folder + ", UID " + message.uid().value();
    }

    /** The folder was deleted or got a new UIDVALIDITY, so the listed UIDs are invalid. */
    static final class ChangedException extends ServerRefusedException {
        private static final long serialVersionUID = 1L;

        ChangedException() {
            super("the folder has a new UIDVALIDITY each time it is opened");
        }
    }
}
