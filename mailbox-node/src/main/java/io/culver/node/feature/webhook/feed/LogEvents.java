package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.LogReceiver.Decided;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mime.EncodedWords;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Address;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MetaPart;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.PartialMeta;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.feed.AccountEvent.Arrived;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The events in the logs of accounts. */
record LogEvents(AccountOwners owners, MessageStore messages, Clock clock) implements EventSource {
    private static final Pattern DELIVERED_TO = Pattern.compile("(?m)^Delivered-To: (.+)");

    /** The kinds of events that a commit may have. Returns at once. */
    Set<EventKind> kindsOf(AccountId account, List<Decided> entries) {
        var levels = new QuotaLevels(owners.standardQuota(account));
        Set<EventKind> kinds = EnumSet.noneOf(EventKind.class);
        for (Decided it : entries) {
            for (MessageEvents run :
                    MessageEvents.allOf(it.before(), it.change(), new Actor.Owner(), it.origin())) {
                if (run.count() > 0) {
                    kinds.add(run.kind());
                }
            }
            if (!levels.reachedBy(it.before(), it.change(), it::after).isEmpty()) {
                kinds.add(EventKind.QUOTA);
            }
        }
        return kinds;
    }

    /** All events of a commit, without senders and subjects. Absent if they exceed a batch. */
    Optional<List<AccountEvent>> of(AccountId account, List<Decided> entries) {
        var collector =
                new PageCollector(
                        LogPosition.after(entries.getFirst().before().seq()),
                        EnumSet.allOf(EventKind.class),
                        EventLimits.BATCH,
                        new QuotaLevels(owners.standardQuota(account)));
        boolean isWhole =
                entries.stream()
                        .allMatch(it ->
                                collector.visit(
                                        it.before(),
                                        it.after().seq(),
                                        it.entry().with(it.origin())));
        return isWhole
                ? Optional.of(collector.events().stream().map(AccountEvent::asStored).toList())
                : Optional.empty();
    }

    @Override
    public ModSeq last(AccountId account) {
        return owners.lastChange(account);
    }

    @Override
    public EventPage read(
            AccountId account,
            LogPosition from,
            Set<EventKind> kinds,
            int limit,
            Optional<Bookmark> near) {
        var levels = new QuotaLevels(owners.standardQuota(account));
        var collector = new PageCollector(from, kinds, limit, levels);
        EventPage page =
                collector.page(
                        owners.follow(account, from.known(), near, collector), clock.instant());
        return described(account, page);
    }

    /** With senders and subjects. */
    EventPage described(AccountId account, EventPage page) {
        Map<EmailId, PartialMeta> metas = metas(account, page.events());
        return page.with(page.events().stream().map(it -> described(it, metas)).toList());
    }

    /** Of the messages that arrived. One that is damaged or swept has none. */
    private Map<EmailId, PartialMeta> metas(AccountId account, List<AccountEvent> events) {
        List<EmailId> left =
                events.stream()
                        .flatMap(it ->
                                it.detail() instanceof Arrived arrived
                                        ? Stream.of(arrived.message().email())
                                        : Stream.empty())
                        .distinct()
                        .toList();
        Set<MetaPart> parts = Set.of(MetaPart.ENVELOPE, MetaPart.LISTED_FIELDS);
        Map<EmailId, PartialMeta> found = new HashMap<>();
        while (!left.isEmpty()) {
            MetaPage page = messages.get(account, left, parts);
            page.found().forEach((email, meta) -> found.put(email, meta.parts(parts)));
            left = left.subList(page.covered(), left.size());
        }
        return found;
    }

    private static AccountEvent described(AccountEvent event, Map<EmailId, PartialMeta> metas) {
        if (!(event.detail() instanceof Arrived it)) {
            return event;
        }
        Optional<PartialMeta> meta = Optional.ofNullable(metas.get(it.message().email()));
        Optional<Envelope> envelope = meta.flatMap(PartialMeta::envelope);
        return event.with(
                new Arrived(
                        it.message(),
                        it.isDelivered(),
                        envelope.flatMap(LogEvents::sender).map(LogEvents::shortened),
                        envelope.flatMap(Envelope::subject)
                                .map(EncodedWords::decode)
                                .map(LogEvents::shortened),
                        envelope.flatMap(Envelope::messageId)
                                .map(id -> shortened(id.toString().strip())),
                        meta.filter(_ -> it.isDelivered())
                                .flatMap(PartialMeta::header)
                                .flatMap(LogEvents::recipient)));
    }

    /** Encoded words are not decoded in addresses. RFC 2047 §5, RFC 6532 §3.2 */
    private static Optional<String> sender(Envelope envelope) {
        return envelope.from().stream()
                .flatMap(address ->
                        switch (address) {
                            case Address.Mailbox it -> Stream.of(it);
                            case Address.Group it -> it.members().stream();
                        })
                .findFirst()
                .map(it ->
                        Stream.concat(it.local().stream(), it.domain().stream())
                                .map(part -> new String(part.toBytes(), StandardCharsets.UTF_8))
                                .collect(Collectors.joining("@")))
                .filter(it -> !it.isEmpty());
    }

    /** The first such field is the one that LMTP has added. RFC 9228 §4 */
    private static Optional<String> recipient(Octets header) {
        return DELIVERED_TO
                .matcher(header.utf8())
                .results()
                .findFirst()
                .map(it -> shortened(it.group(1)));
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= EventLimits.TEXT_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, EventLimits.TEXT_LENGTH));
    }
}
