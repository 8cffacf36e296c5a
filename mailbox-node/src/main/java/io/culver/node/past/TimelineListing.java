package io.culver.node.past;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.timeline.Burst;
import io.culver.node.past.timeline.TimelineLimits;
import io.culver.node.past.timeline.Timelines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes one page of a timeline from the logs of the user's account and of shared ones. For one use.
 */
final class TimelineListing {
    private final ShowTimeline wanted;
    private final TimelineView view;
    private final List<TimelineRow> rows = new ArrayList<>();
    private final Set<MailboxName> mailboxes = new LinkedHashSet<>();
    private final Map<String, ShowTimeline.Device> devices = new LinkedHashMap<>();
    private final List<LoginName> otherOwners = new ArrayList<>();
    private boolean isComplete = true;

    TimelineListing(ShowTimeline wanted, TimelineView view) {
        this.wanted = wanted;
        this.view = view;
    }

    ShowTimeline.Page page() {
        if (wanted.owner().isEmpty()) {
            add(view.own());
        }
        int read = 0;
        for (TimelineView.Source it :
                view.shared()
                        .filter(it -> wanted.owner().isEmpty() || wanted.owner().equals(it.owner()))
                        .toList()) {
            if (read == TimelineLimits.OWNERS) {
                it.owner().ifPresent(otherOwners::add);
            } else if (addShared(it)) {
                read++;
            }
        }
        List<TimelineRow> page =
                Cursors.page(
                        wanted,
                        rows.stream().sorted(Comparator.comparing(TimelineRow::time).reversed()));
        return new ShowTimeline.Page(
                page,
                mailboxes.stream().limit(TimelineLimits.CHOICES).sorted().toList(),
                devices.values().stream().limit(TimelineLimits.CHOICES).toList(),
                otherOwners,
                isComplete,
                Cursors.after(wanted, page));
    }

    /** Returns whether its log was read. */
    private boolean addShared(TimelineView.Source source) {
        try {
            if (view.isUsable(source)) {
                add(source);
                return true;
            }
        } catch (MailException failure) {
            if (wanted.owner().isPresent()) {
                throw failure;
            }
            source.owner()
                    .filter(_ -> failure.error() != MailError.NO_SUCH_ACCOUNT)
                    .ifPresent(otherOwners::add);
        }
        return false;
    }

    /** Adds as many rows as the page can need, so that only one account is in memory at a time. */
    private void add(TimelineView.Source source) {
        Timelines.Found found = view.on().topic().timelines().all(source.account(), source.actor());
        Optional<TimelineView.Matches> matches = wanted.text().map(it -> view.search(found, it));
        isComplete &= matches.map(TimelineView.Matches::isComplete).orElse(true);
        long room = Cursors.of(wanted).orElse(0L) + wanted.pageSize();
        for (Burst it :
                found.bursts().stream()
                        .sorted(Comparator.comparingLong(burst -> -burst.range().last()))
                        .toList()) {
            ChangeAuthor by = view.author(source, it.author());
            String device = TimelineView.device(by);
            List<MailboxName> names =
                    Stream.concat(
                                    Stream.of(it.mailbox().name()),
                                    found.present().target(it).stream())
                            .toList();
            devices.putIfAbsent(device, new ShowTimeline.Device(device, by));
            mailboxes.addAll(names);
            if (room > 0
                    && wanted.device().map(device::equals).orElse(true)
                    && wanted.mailbox().map(names::contains).orElse(true)) {
                EmailSet emails =
                        matches.map(some -> it.emails().intersect(some.emails()))
                                .orElse(it.emails());
                if (matches.isEmpty() || !emails.isEmpty()) {
                    rows.add(view.row(source, found.present(), it, emails));
                    room--;
                }
            }
        }
    }
}
