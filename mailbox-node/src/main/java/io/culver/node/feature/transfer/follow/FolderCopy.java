package io.culver.node.feature.transfer.follow;

import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Keywords;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SegmentBuilder;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccessControlList;
import io.culver.model.AnnotationName;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MessageRow;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.transfer.follow.SourceAccount.Folder;
import io.culver.node.feature.transfer.follow.SourceAccount.Listed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One folder as a run lists it, beside the mailbox that earlier runs made of it. Decides which
 * contents are needed, and builds the new mailbox.
 */
final class FolderCopy {
    /** Marks a mailbox that lacks something, although its status may be that of its folder. */
    private static final Annotations INCOMPLETE =
            Annotations.NONE.with(
                    Map.of(
                            new AnnotationName("/private/vendor/culver/incomplete"),
                            Optional.of(Octets.EMPTY)));

    /** The mod-sequence of all that comes from a server without any. */
    private static final ModSeq FIRST = new ModSeq(1);

    private final Folder folder;
    private final Optional<MailboxState> earlier;
    private final NavigableMap<Uid, Listed> listed = new TreeMap<>();
    private final Map<Uid, Known> known = new HashMap<>();
    private final Map<Uid, NewMessage> added = new HashMap<>();
    private final Instant now;

    /** A message that an earlier run brought. */
    private record Known(NewMessage message, Instant saved) {}

    /** What a run has found in a folder, or in all. */
    record Counts(long added, long octets, long known, long changed, long removed) {

        Counts plus(Counts other) {
            return new Counts(
                    added + other.added,
                    octets + other.octets,
                    known + other.known,
                    changed + other.changed,
                    removed + other.removed);
        }
    }

    /**
     * @param messages by ascending UID. Those that came after the folder's status wait for the next
     *     run, so that this status proves later what the mailbox has
     * @param candidates mailboxes with the folder's UIDVALIDITY: that of its name, or else those
     *     that may have been renamed to it
     */
    FolderCopy(Folder folder, List<Listed> messages, List<MailboxState> candidates, Instant now) {
        this.folder = folder;
        this.now = now;
        for (Listed it : messages) {
            if (!listed.isEmpty() && it.uid().compareTo(listed.lastKey()) <= 0) {
                throw new MailException(MailError.INVALID, folder.name() + ": UIDs do not ascend");
            }
            listed.put(it.uid(), it);
        }
        folder.next().ifPresent(next -> listed.tailMap(next, true).clear());
        earlier =
                candidates.stream()
                        .filter(it -> it.name().equals(folder.name()) || agreesWith(it))
                        .findFirst();
        earlier.ifPresent(it -> known.putAll(messagesOf(it)));
    }

    /** Two folders can have the same UIDVALIDITY. */
    private boolean agreesWith(MailboxState other) {
        Map<Uid, Known> common = messagesOf(other);
        common.keySet().retainAll(listed.keySet());
        return !common.isEmpty()
                && common.entrySet().stream()
                        .allMatch(it -> looksLike(listed.get(it.getKey()), it.getValue()));
    }

    private static boolean looksLike(@Nullable Listed message, Known stored) {
        return message != null
                && message.size() == stored.message().size().octets()
                && message.date()
                        .map(it -> it.instant().equals(stored.message().internalDate().instant()))
                        .orElse(true);
    }

    private static Map<Uid, Known> messagesOf(MailboxState mailbox) {
        Map<Uid, Known> all = new HashMap<>();
        Iterator<NewMessage> messages = NewMessage.all(mailbox.messages()).iterator();
        for (Segment segment : mailbox.messages().segments()) {
            for (int row = 0; row < segment.count(); row++) {
                all.put(segment.uid(row), new Known(messages.next(), segment.row(row).saved()));
            }
        }
        return all;
    }

    Folder folder() {
        return folder;
    }

    /** The mailbox that earlier runs made of this folder, maybe under another name. */
    Optional<MailboxState> earlier() {
        return earlier;
    }

    /** The messages that no run has brought. */
    UidSet missing() {
        UidSet.Builder uids = UidSet.builder();
        listed.keySet().stream()
                .filter(it -> !known.containsKey(it) && !added.containsKey(it))
                .forEach(uids::add);
        return uids.build();
    }

    /**
     * Known messages whose contents must be compared: those with another size or date, and the
     * newest, as a server that has lost mail gives the highest UIDs again.
     */
    UidSet doubtful() {
        UidSet.Builder uids = UidSet.builder();
        listed.descendingKeySet().stream()
                .filter(known::containsKey)
                .findFirst()
                .ifPresent(uids::add);
        known.forEach((uid, stored) -> {
            if (listed.containsKey(uid) && !looksLike(listed.get(uid), stored)) {
                uids.add(uid);
            }
        });
        return uids.build();
    }

    /** The content that an earlier run brought for this UID. */
    Optional<EmailId> content(Uid uid) {
        return Optional.ofNullable(known.get(uid)).map(it -> it.message().email());
    }

    /** Adds a stored content. Fails with {@code INVALID} unless the message is missing. */
    void add(Uid uid, NewMessage content) {
        if (!listed.containsKey(uid) || added.put(uid, content) != null) {
            throw new MailException(MailError.INVALID, "A content was not wanted");
        }
    }

    Counts counts() {
        long kept = known.keySet().stream().filter(listed::containsKey).count();
        long changed =
                known.entrySet().stream()
                        .filter(it -> isChanged(listed.get(it.getKey()), it.getValue().message()))
                        .count();
        long octets = added.values().stream().mapToLong(it -> it.size().octets()).sum();
        return new Counts(added.size(), octets, kept, changed, known.size() - kept);
    }

    private static boolean isChanged(@Nullable Listed message, NewMessage stored) {
        return message != null
                && (!message.flags().equals(stored.flags())
                        || message.date()
                                .filter(it -> !it.equals(stored.internalDate()))
                                .isPresent());
    }

    private Stream<Flag> keywords() {
        return listed.values().stream()
                .flatMap(it -> it.flags().stream())
                .filter(it -> !it.isSystem())
                .distinct();
    }

    /** Whether the folder has keywords that its mailbox cannot get. */
    boolean hasTooManyKeywords() {
        return keywords().count() > MailboxLimits.KEYWORDS;
    }

    /**
     * The mailbox with all messages whose contents are here. Its numbers never go back.
     *
     * @param isIncomplete whether later runs must list the folder, whatever its status is
     */
    MailboxState mailbox(MailboxId id, boolean isIncomplete) {
        ModSeq highest =
                Stream.of(folder.highest(), earlier.map(MailboxState::highestModSeq).orElse(FIRST))
                        .max(Comparator.comparingLong(ModSeq::value))
                        .orElseThrow();
        Uid next =
                folder.next()
                        .orElseGet(() -> listed.isEmpty() ? new Uid(1) : listed.lastKey().plus(1));
        next = Collections.max(List.of(next, earlier.map(MailboxState::uidNext).orElse(next)));
        Keywords keywords = Keywords.of(keywords().limit(MailboxLimits.KEYWORDS).toList());
        return new MailboxState(
                id,
                folder.name(),
                folder.validity(),
                next,
                highest,
                keywords,
                Optional.empty(),
                isIncomplete || hasTooManyKeywords() ? INCOMPLETE : Annotations.NONE,
                AccessControlList.NONE,
                Optional.empty(),
                messages(keywords, highest));
    }

    /** Nobody knows when messages were expunged there, so QRESYNC must assume the latest time. */
    private Messages messages(Keywords keywords, ModSeq highest) {
        List<Segment> segments = new ArrayList<>();
        Map<Flags, Flags> spelled = new HashMap<>();
        var segment = new SegmentBuilder();
        for (Listed it : listed.values()) {
            Optional<Known> before = Optional.ofNullable(known.get(it.uid()));
            NewMessage content = before.isPresent() ? before.get().message() : added.get(it.uid());
            if (content == null) {
                continue;
            }
            if (segment.isFull()) {
                segments.add(segment.expungedAt(highest.value()).build());
                segment = new SegmentBuilder();
            }
            var row =
                    new MessageRow(
                            it.uid(),
                            content.email(),
                            content.thread(),
                            spelled.computeIfAbsent(it.flags(), flags -> within(keywords, flags)),
                            new ModSeq(
                                    Math.clamp(
                                            it.modSeq().value(), FIRST.value(), highest.value())),
                            content.size(),
                            it.date().orElse(content.internalDate()),
                            it.saved().or(() -> before.map(Known::saved)).orElse(now));
            segment.add(row, content.sentDate());
        }
        if (segment.count() > 0) {
            segments.add(segment.expungedAt(highest.value()).build());
        }
        return Messages.of(segments);
    }

    private static Flags within(Keywords keywords, Flags flags) {
        return keywords.spell(
                Flags.copyOf(
                        flags.stream()
                                .filter(it -> it.isSystem() || keywords.toList().contains(it))
                                .toList()));
    }
}
