package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.Octets;
import io.culver.model.SpecialUse;
import io.culver.model.sieve.SeenIds;
import io.culver.model.sieve.UserScripts;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides requests for annotations, one of which is the special use of a mailbox. Refuses by
 * throwing {@link MailException}. RFC 5464 §4.3, RFC 6154 §4
 */
final class MetadataDecisions {
    /** The address of the server's administrator, which users cannot set. RFC 5464 §3.2.1.1 */
    private static final AnnotationName ADMIN = new AnnotationName("/shared/admin");

    private final AccountState state;

    MetadataDecisions(AccountState state) {
        this.state = state;
    }

    Decision set(Request.SetMetadata request, Actor actor) {
        SortedMap<AnnotationName, Optional<Octets>> requested = new TreeMap<>(request.values());
        if (!requested.keySet().stream().allMatch(AnnotationName::canHaveValue)) {
            throw new MailException(MailError.INVALID, "Invalid annotation name");
        }
        if (request.ifScripts()
                .filter(it -> !it.equals(UserScripts.of(state.annotations().values())))
                .isPresent()) {
            throw new MailException(
                    MailError.UNAVAILABLE, "Others keep changing the Sieve scripts; try again");
        }
        if (request.mailbox().isEmpty()) {
            return setOnAccount(requested);
        }
        MailboxState mailbox = state.requireMailbox(request.mailbox().get());
        Optional<Change.NewUse> newUse =
                requested.containsKey(AnnotationName.SPECIAL_USE)
                        ? newUse(mailbox, requested.get(AnnotationName.SPECIAL_USE))
                        : Optional.empty();
        requested.keySet().remove(AnnotationName.SPECIAL_USE);
        var values = mailbox.annotations().differences(requested);
        requireFits(mailbox.annotations(), values);
        if (actor instanceof Actor.Guest) {
            requireRoomForGuests(mailbox.annotations().shared(), values);
        }
        return values.isEmpty() && newUse.isEmpty()
                ? new Decision.Nothing(new Answer.Done(state.seq()))
                : new Decision.Write(
                        new Change.MetadataChanged(Optional.of(mailbox.id()), values, newUse));
    }

    private Decision setOnAccount(SortedMap<AnnotationName, Optional<Octets>> requested) {
        if (requested.containsKey(ADMIN)
                || requested.keySet().stream().anyMatch(RescueMark::isStoredIn)
                || requested.containsKey(AnnotationName.SPECIAL_USE)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "Users cannot set this annotation");
        }
        if (requested.size() == 1
                && (requested.containsKey(SkipMark.NAME)
                        || requested.containsKey(Confirmations.NAME))) {
            // Also if the user's own annotations have taken all room. No front end can send them.
            return new Decision.Write(
                    new Change.MetadataChanged(Optional.empty(), requested, Optional.empty()));
        }
        return changeAccount(requested);
    }

    /** See {@link SeenIds}. */
    Decision remember(Request.RememberIds request) {
        if (request.onlyIfNew()
                && !Collections.disjoint(
                        SeenIds.keys(state.annotations().values(), request.now()),
                        request.expiries().keySet())) {
            throw new MailException(MailError.ALREADY_EXISTS, "The id is remembered already");
        }
        return changeAccount(
                SeenIds.add(state.annotations().values(), request.expiries(), request.now()));
    }

    private Decision changeAccount(Map<AnnotationName, Optional<Octets>> requested) {
        var values = state.annotations().differences(requested);
        requireFits(state.annotations(), values);
        return values.isEmpty()
                ? new Decision.Nothing(new Answer.Done(state.seq()))
                : new Decision.Write(
                        new Change.MetadataChanged(Optional.empty(), values, Optional.empty()));
    }

    /**
     * Checks the limits. Changes that need no more room are always allowed, so that an account over
     * a limit can shrink.
     */
    private void requireFits(
            Annotations before, SortedMap<AnnotationName, Optional<Octets>> changes) {
        boolean isTooLong =
                changes.values().stream()
                        .flatMap(Optional::stream)
                        .anyMatch(it -> it.size() > MailboxLimits.ANNOTATION_OCTETS);
        if (isTooLong) {
            throw MailboxLimit.ANNOTATION_SIZE.refusal();
        }
        Annotations after = before.with(changes);
        int count = after.values().size();
        long more = after.octets() - before.octets();
        boolean isTooMany = count > MailboxLimits.ANNOTATIONS && count > before.values().size();
        if (isTooMany) {
            throw MailboxLimit.ANNOTATIONS.refusal();
        }
        requireRoom(state, more);
    }

    /** Guests write only shared annotations of mailboxes. The rest of the room is the owner's. */
    private void requireRoomForGuests(
            Annotations before, SortedMap<AnnotationName, Optional<Octets>> changes) {
        Annotations after = before.with(changes);
        long more = after.octets() - before.octets();
        long used =
                state.mailboxes().stream()
                        .mapToLong(it -> it.annotations().shared().octets())
                        .sum();
        int count = after.values().size();
        if ((more > 0 && used + more > MailboxLimits.GUESTS_ANNOTATIONS_OCTETS)
                || (count > before.values().size() && count > MailboxLimits.GUESTS_ANNOTATIONS)) {
            throw MailboxLimit.ANNOTATIONS.refusal();
        }
    }

    /** Refuses if the annotations of the account may not grow by {@code more} octets. */
    static void requireRoom(AccountState state, long more) {
        if (more > 0 && state.annotationOctets() + more > MailboxLimits.ALL_ANNOTATIONS_OCTETS) {
            throw MailboxLimit.ANNOTATIONS.refusal();
        }
    }

    /** Moves a special use here from the mailbox that has it. RFC 6154 §5.4 */
    private Optional<Change.NewUse> newUse(MailboxState mailbox, Optional<Octets> value) {
        Optional<SpecialUse> wanted = value.flatMap(MetadataDecisions::parse);
        if (wanted.equals(mailbox.use())) {
            return Optional.empty();
        }
        if (mailbox.name().isInbox() && wanted.isPresent()) {
            throw new MailException(MailError.USE_REFUSED, "INBOX cannot have a special use");
        }
        wanted.ifPresent(use -> TrashedUses.checkUse(state, mailbox.name(), use));
        Optional<MailboxId> former =
                wanted.flatMap(use ->
                        state.mailboxes().stream()
                                .filter(it -> it.use().equals(Optional.of(use)))
                                .map(MailboxState::id)
                                .findFirst());
        return Optional.of(new Change.NewUse(wanted, former));
    }

    /** Parses a list of at most one attribute, such as {@code \Sent}. RFC 6154 §4 */
    private static Optional<SpecialUse> parse(Octets value) {
        String text = value.utf8();
        List<String> attributes =
                Arrays.stream(text.split(" ", -1)).filter(it -> !it.isEmpty()).toList();
        if (attributes.size() > 1) {
            throw new MailException(
                    MailError.USE_REFUSED, "A mailbox can have one special use only");
        }
        return attributes.stream()
                .map(SpecialUse::parse)
                .map(use ->
                        use.orElseThrow(() ->
                                new MailException(MailError.USE_REFUSED, "Unknown special use")))
                .findFirst();
    }
}
