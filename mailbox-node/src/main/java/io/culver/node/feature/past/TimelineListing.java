package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.timeline.Found;
import io.culver.node.feature.past.timeline.Reading.Source;
import io.culver.node.feature.past.timeline.Row;
import io.culver.node.feature.past.timeline.TimelineLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.stream.Stream;

/**
 * Makes one page of a timeline from the logs of the user's account and of shared ones. For one use.
 */
final class TimelineListing {
    private final ShowTimeline wanted;
    private final TimelineView view;
    private final Map<Source, List<TimelineView.Draft>> rows = new LinkedHashMap<>();
    private final SequencedSet<MailboxName> mailboxes = new LinkedHashSet<>();
    private final SequencedMap<String, ShowTimeline.Device> devices = new LinkedHashMap<>();
    private final List<LoginName> otherOwners = new ArrayList<>();
    private boolean isComplete = true;

    TimelineListing(ShowTimeline wanted, TimelineView view) {
        this.wanted = wanted;
        this.view = view;
    }

    ShowTimeline.Page page() {

        int read = 0;
        for (Source it :
                view.shared()
                        .filter(it -> wanted.owner().isEmpty() || wanted.owner().equals(it.owner()))
                        .toList()) {
            if (read == TimelineLimits.OWNERS) {
                it.owner().ifPresent(otherOwners::add);
            } else if (addShared(it)) {
                read++;
            }
        }
        // Last, as most moves go from here to shared mailboxes, whose halves are known by now.
        if (wanted.owner().isEmpty()) {
            add(view.reading().own());
        }
        view.reading().outdated().forEach(this::addAgain);
        Comparator<TimelineView.Draft> byTime = Comparator.comparing(it -> it.row().time());
        Stream<TimelineView.Draft> all =
                rows.values().stream().flatMap(List::stream).sorted(byTime.reversed());
        List<TimelineRow> page = view.withSubjects(Cursors.page(wanted, all));
        return new ShowTimeline.Page(
                page,
                mailboxes.stream().limit(TimelineLimits.CHOICES).sorted().toList(),
                devices.values().stream().limit(TimelineLimits.CHOICES).toList(),
                otherOwners,
                isComplete,
                Cursors.after(wanted, page));
    }

    private void addAgain(Source source) {
        if (source.owner().isEmpty()) {
            add(source);
        } else {
            var _ = addShared(source);
        }
    }

    /** Returns whether its log was read. */
    private boolean addShared(Source source) {
        try {
            if (view.reading().isUsable(source)) {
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
    private void add(Source source) {
        Found found = view.reading().skim(source);
        List<TimelineView.Draft> own = new ArrayList<>();
        rows.put(source, own);
        Optional<TimelineView.Matches> matches = wanted.text().map(it -> view.search(found, it));
        isComplete &= matches.map(TimelineView.Matches::isComplete).orElse(true);
        SequencedSet<MailboxName> named = new LinkedHashSet<>();
        SequencedMap<String, ShowTimeline.Device> seen = new LinkedHashMap<>();
        Map<Author, ChangeAuthor> authors = new HashMap<>();
        long room = Cursors.of(wanted).orElse(0L) + wanted.pageSize();
        for (Row it : found.rows()) {
            ChangeAuthor by =
                    authors.computeIfAbsent(it.author(), author -> view.author(source, author));
            String device = TimelineView.device(by);
            List<MailboxName> names =
                    Stream.concat(
                                    it.mailboxes().stream(),
                                    view.target(found.present(), it).stream())
                            .toList();
            seen.putIfAbsent(device, new ShowTimeline.Device(device, by));
            named.addAll(names);
            if (own.size() < room
                    && wanted.device().map(device::equals).orElse(true)
                    && wanted.mailbox().map(names::contains).orElse(true)) {
                EmailSet emails =
                        matches.map(some -> it.emails().intersect(some.emails()))
                                .orElseGet(it::emails);
                if (matches.isEmpty() || !emails.isEmpty()) {
                    own.add(view.row(source, found.present(), it, emails));
                }
            }
        }
        // The filters offer only so many, and the user's own come first.
        if (source.owner().isEmpty()) {
            named.reversed().forEach(mailboxes::addFirst);
            seen.reversed().forEach(devices::putFirst);
        } else {
            mailboxes.addAll(named);
            seen.forEach(devices::putIfAbsent);
        }
    }
}
