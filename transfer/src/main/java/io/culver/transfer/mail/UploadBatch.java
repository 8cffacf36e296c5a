package io.culver.transfer.mail;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.transfer.grpc.AccountMail;
import io.culver.transfer.mailfile.FoundMessage;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Messages that are appended to one mailbox by one call, and then copied to others if needed. */
final class UploadBatch {
    /** Limits of a batch: large enough to share the cost of a commit, small enough to repeat. */
    private static final int MESSAGES_MAX = 1_000;

    private static final long OCTETS_MAX = 4L * 1024 * 1024;

    /** Errors caused by a single message or mailbox, not by the account or the service. */
    static final Set<MailError> MESSAGE_ERRORS =
            EnumSet.of(MailError.INVALID, MailError.TOO_BIG, MailError.LIMIT, MailError.CANNOT);

    private final MailboxName mailbox;
    private final List<FoundMessage> messages = new ArrayList<>();

    /** For each other mailbox, the indexes of the messages to copy there. */
    private final Map<MailboxName, List<Integer>> copies = new LinkedHashMap<>();

    private long octets;
    private boolean isIndexed;

    UploadBatch(MailboxName mailbox) {
        this.mailbox = mailbox;
    }

    /** The number and size of the appended messages, and the refused ones. */
    record Result(long messages, long octets, List<Refused> refused) {}

    /**
     * @param isStored whether the message is stored all the same, without its keywords
     */
    record Refused(String where, String reason, boolean isStored) {}

    boolean hasRoomFor(FoundMessage message) {
        return messages.isEmpty()
                || (messages.size() < MESSAGES_MAX
                        && octets + message.octets().size() <= OCTETS_MAX);
    }

    void add(FoundMessage message, List<MailboxName> copiedTo) {
        for (MailboxName target : copiedTo) {
            copies.computeIfAbsent(target, _ -> new ArrayList<>()).add(messages.size());
        }
        messages.add(message);
        octets += message.octets().size();
    }

    /** Has the account indexed after this batch. */
    void indexAfterwards() {
        isIndexed = true;
    }

    long octets() {
        return octets;
    }

    /** Whether this is a single message that exceeds the size of a batch. */
    boolean isLarge() {
        return octets > OCTETS_MAX;
    }

    /**
     * Appends all messages in one commit. If one is refused, appends each half by itself.
     *
     * @param turn returns when the messages may become visible; may be called repeatedly
     */
    Result send(AccountMail mail, Runnable turn) {
        AccountMail.Appended appended;
        try {
            appended = mail.append(mailbox, messages, isIndexed, turn);
        } catch (MailException refusal) {
            if (!MESSAGE_ERRORS.contains(refusal.error())) {
                throw refusal;
            }
            turn.run();
            return messages.size() == 1 ? refused(mail, refusal) : sendHalves(mail);
        }
        copies.forEach((target, which) -> mail.copy(appended, which, target));
        return new Result(messages.size(), octets, List.of());
    }

    /** A mailbox has a limited number of keywords, which is no reason to go without a message. */
    private Result refused(AccountMail mail, MailException refusal) {
        FoundMessage message = messages.getFirst();
        String reason = String.valueOf(refusal.getMessage());
        Flags plain = Flags.copyOf(message.flags().stream().filter(Flag::isSystem).toList());
        if (refusal.error() == MailError.LIMIT && !plain.equals(message.flags())) {
            var without = new UploadBatch(mailbox);
            without.add(
                    new FoundMessage(
                            message.where(),
                            message.octets(),
                            plain,
                            message.date(),
                            message.folder()),
                    List.copyOf(copies.keySet()));
            Result result = without.send(mail, () -> {});
            var lost =
                    new Refused(message.where(), "imported without its keywords: " + reason, true);
            return result.messages() == 0 ? result : new Result(1, octets, List.of(lost));
        }
        return new Result(0, 0, List.of(new Refused(message.where(), reason, false)));
    }

    private Result sendHalves(AccountMail mail) {
        int half = messages.size() / 2;
        Result first = part(0, half).send(mail, () -> {});
        Result second = part(half, messages.size()).send(mail, () -> {});
        return new Result(
                first.messages + second.messages,
                first.octets + second.octets,
                Stream.concat(first.refused.stream(), second.refused.stream()).toList());
    }

    private UploadBatch part(int from, int to) {
        var part = new UploadBatch(mailbox);
        part.isIndexed = isIndexed;
        messages.subList(from, to).forEach(it -> part.add(it, List.of()));
        copies.forEach((target, all) -> {
            List<Integer> own =
                    all.stream().filter(it -> it >= from && it < to).map(it -> it - from).toList();
            if (!own.isEmpty()) {
                part.copies.put(target, own);
            }
        });
        return part;
    }
}
