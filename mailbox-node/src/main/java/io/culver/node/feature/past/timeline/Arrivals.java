package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.history.PastLimits;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/** What one user's programs have uploaded to one account. Each may be the first half of a move. */
final class Arrivals {
    /** What a copy in another account has in common with its original, as far as logs tell. */
    record Look(long octets, long received) {
        static Look of(NewMessage message) {
            return new Look(
                    message.size().octets(), message.internalDate().instant().getEpochSecond());
        }
    }

    /** One upload. */
    static final class Arrival {
        final EmailId email;
        final Look look;
        final Upload upload;
        private Instant deleted = Instant.MAX;

        private Arrival(NewMessage message, Upload upload) {
            this.email = message.email();
            this.look = Look.of(message);
            this.upload = upload;
        }

        /** Whether the device that deletes an original at this time has just made this copy. */
        boolean precedes(Origin device, Instant time) {
            return upload.device.equals(device)
                    && deleted.isAfter(time)
                    && !time.isAfter(upload.time.plus(PastLimits.LOSS_PAUSE))
                    && !upload.time.isAfter(time.plus(TimelineLimits.CLOCK_SKEW));
        }
    }

    /** What the messages of one entry share. */
    record Upload(Origin device, Instant time, Burst.Abroad target, MailboxName name) {}

    private final AccountId account;
    private final SequencedMap<EmailId, Arrival> all = new LinkedHashMap<>();
    private final Map<MailboxName, EmailSet> places = new TreeMap<>();

    Arrivals(AccountId account) {
        this.account = account;
    }

    /** Oldest first. */
    Collection<Arrival> all() {
        return all.values();
    }

    void add(PastChange at, MailboxState mailbox, List<NewMessage> messages) {
        var upload =
                new Upload(
                        Device.of(at.entry()).origin(),
                        at.time(),
                        new Burst.Abroad(account, mailbox.id()),
                        mailbox.name());
        for (NewMessage it : messages) {
            all.put(it.email(), new Arrival(it, upload));
            if (all.size() > TimelineLimits.ARRIVALS) {
                all.pollFirstEntry();
            }
        }
    }

    void deleted(PastChange at, EmailSet emails) {
        if (!all.isEmpty()) {
            emails.forEach(email ->
                    Optional.ofNullable(all.get(email)).ifPresent(it -> it.deleted = at.time()));
        }
    }

    /**
     * Notes where the uploads are now. In a mailbox that the user may not read, they count as still
     * there.
     */
    void locate(Present present) {
        if (all.isEmpty()) {
            return;
        }
        EmailSet emails = EmailSet.with(List.copyOf(all.keySet()));
        Set<MailboxId> unreadable = new HashSet<>();
        for (MailboxState it : present.state().mailboxes()) {
            if (present.mayRead(it)) {
                places.put(it.name(), emails.intersect(present.contents(it)));
            } else {
                unreadable.add(it.id());
            }
        }
        places.values().removeIf(EmailSet::isEmpty);
        for (Arrival it : all()) {
            if (unreadable.contains(it.upload.target.mailbox())) {
                places.computeIfAbsent(it.upload.name, _ -> new EmailSet()).add(it.email);
            }
        }
    }

    List<Present.Place> places(EmailSet emails) {
        return Present.largest(
                places.entrySet().stream()
                        .map(it ->
                                new Present.Place(
                                        it.getKey(), it.getValue().intersect(emails).size())));
    }
}
