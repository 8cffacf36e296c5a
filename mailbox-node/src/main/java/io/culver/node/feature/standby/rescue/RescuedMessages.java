package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Brings the lost messages of one account, each in a commit whose {@link Mark} covers it. For one
 * use.
 */
final class RescuedMessages {
    private final Rescue rescue;
    private final Fork fork;
    private final MarkedLog log;
    private final Findings findings;
    private final Roaring64Bitmap present;
    private final Arrivals arrivals;

    RescuedMessages(Rescue rescue, Fork fork, MarkedLog log, Findings findings) {
        this.rescue = rescue;
        this.fork = fork;
        this.log = log;
        this.findings = findings;
        present = NewContents.of(fork.now());
        arrivals = new Arrivals(rescue.node().store(), log.account(), fork.arrived());
    }

    /** Fails with {@code CORRUPTION} afterwards if some could not be read. */
    void bring(List<LostMessage> all) {
        Map<MailboxId, List<LostMessage>> byMailbox = new LinkedHashMap<>();
        all.forEach(
                it -> byMailbox.computeIfAbsent(it.mailbox().id(), _ -> new ArrayList<>()).add(it));
        // An earlier attempt's messages count as arrivals, and must not stand for their twins.
        batches(all.stream().filter(it -> !log.mark().lacks(it.place()) && it.origin().isEmpty()))
                .forEach(this::useUpArrivals);
        for (List<LostMessage> ofMailbox : byMailbox.values()) {
            batches(ofMailbox.stream().filter(it -> log.mark().lacks(it.place())))
                    .forEach(this::bringBatch);
        }
        requireUnreadableUpTo(0, log.mark());
    }

    private static List<List<LostMessage>> batches(Stream<LostMessage> messages) {
        return messages.gather(Gatherers.windowFixed(RescueLimits.PER_COMMIT)).toList();
    }

    private static void requireUnreadableUpTo(int most, Mark mark) {
        if (mark.unreadable().size() > most) {
            throw new MailException(
                    MailError.CORRUPTION,
                    "The former primary cannot read %s of its messages: run 'culver account verify --content' there"
                            .formatted(mark.unreadable().size()));
        }
    }

    private void useUpArrivals(List<LostMessage> handled) {
        try (var contents = new FetchedContents(rescue, log.account())) {
            contents.fetch(handled.stream().map(LostMessage::email).distinct().toList(), false);
            for (LostMessage it : handled) {
                var _ = contents.find(it.email()).map(this::hasArrived);
            }
        }
    }

    private boolean hasArrived(FetchedContents.Fetched content) {
        return arrivals.take(content.envelope(), content.digest());
    }

    /** A message that was only moved is missing, too, if no copy is left here. */
    private boolean isMissing(LostMessage message) {
        return message.origin().isEmpty() || !present.contains(message.email().value());
    }

    /**
     * The move is repeated, or a message that was taken out of Junk would expire. None leads into
     * Junk or Trash.
     */
    private boolean isToMove(LostMessage message) {
        return message.origin()
                        .filter(it ->
                                it.isIn(fork.now())
                                        && !it.mailbox().id().equals(message.mailbox().id()))
                        .isPresent()
                && DiscardedMail.declaredKindOf(fork.there(), message.mailbox().name()).isEmpty();
    }

    private void bringBatch(List<LostMessage> batch) {
        try (var contents = new FetchedContents(rescue, log.account())) {
            contents.fetch(
                    batch.stream()
                            .filter(this::isMissing)
                            .map(LostMessage::email)
                            .distinct()
                            .toList(),
                    !rescue.isPreview());
            Mark next = log.mark();
            List<LostMessage> coming = new ArrayList<>();
            for (LostMessage it : batch) {
                Optional<FetchedContents.Fetched> content = contents.find(it.email());
                next = next.after(it.place(), isMissing(it) && content.isEmpty());
                if (isMissing(it)
                        ? content.isPresent() && !hasArrived(content.get())
                        : isToMove(it)) {
                    coming.add(it);
                }
            }
            requireUnreadableUpTo(RescueLimits.UNREADABLE, next);
            long appended = coming.stream().filter(this::isMissing).count();
            if (coming.isEmpty() || rescue.isPreview()) {
                log.commit(next, _ -> {});
            } else {
                commit(next, coming, contents);
                findings.renumbered += coming.size() - appended;
            }
            findings.messages += appended;
        }
    }

    private void commit(Mark next, List<LostMessage> coming, FetchedContents contents) {
        MailboxState former = coming.getFirst().mailbox();
        var targets = new Targets(rescue, log, fork.there());
        Optional<MailboxState> counterpart = targets.counterpart(former);
        MailboxState target = counterpart.orElseGet(targets::aside);
        List<NewMessage> appended =
                coming.stream()
                        .filter(this::isMissing)
                        .map(it -> contents.use(it.message()))
                        .toList();
        List<LostMessage> moved =
                coming.stream()
                        .filter(it -> !isMissing(it))
                        .flatMap(it -> it.origin().stream())
                        .toList();
        log.commit(
                counterpart.isPresent() ? next : next.withMailAside(target.id()),
                commit -> {
                    MailboxState now = commit.state().requireMailbox(target.id());
                    MarkedLog.requireUnchanged(now.acl().equals(target.acl()));
                    moved.forEach(it -> move(commit, it, now.name()));
                    appended.forEach(it -> append(commit, it, now.name()));
                });
        contents.announce(log.current().seq());
        String remark =
                "mail of %s is in %s, where nobody else reads it"
                        .formatted(former.name(), target.name());
        if (counterpart.isEmpty() && !findings.remarks.contains(remark)) {
            findings.remarks.add(remark);
        }
    }

    private static void move(OpenCommit commit, LostMessage origin, MailboxName target) {
        MarkedLog.requireUnchanged(origin.isIn(commit.state()));
        commit.addRescued(
                new Request.MoveMessages(origin.mailbox().id(), UidSet.of(origin.uid()), target));
    }

    private static void append(OpenCommit commit, NewMessage message, MailboxName target) {
        try {
            commit.addRescued(new Request.AppendMessages(target, List.of(message)));
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.LIMIT);
            // The keywords of both sites together can be too many.
            Flags plain = Flags.copyOf(message.flags().stream().filter(Flag::isSystem).toList());
            commit.addRescued(
                    new Request.AppendMessages(target, List.of(message.withFlags(plain))));
        }
    }
}
