package io.culver.node.frame.audit;

import io.culver.model.LoginName;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.RecordJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * All events of one day that are equal and have the same author. Its fields are stored.
 *
 * @param abridged whether it counts events whose details had no room
 */
public record TrailLine(
        AccessEvent event,
        TrailAuthor by,
        boolean abridged,
        Instant first,
        Instant last,
        long count) {
    static TrailLine of(AccessEvent event, TrailAuthor by, Instant time) {
        return new TrailLine(event, by, false, time, time, 1);
    }

    /** A line of 0.4. */
    static TrailLine from(AccessTrail.Step step) {
        TrailAuthor by =
                step.byUser()
                        ? TrailAuthor.user(step.address(), Optional.empty())
                        : TrailAuthor.administrator(step.by());
        return of(
                AccessEvent.of(step.kind(), step.detail().map(PrivateText::value).orElse("")),
                by,
                step.time());
    }

    boolean repeats(TrailLine other) {
        return event.equals(other.event) && by.equals(other.by) && abridged == other.abridged;
    }

    /** The clocks of nodes differ, so either line may be the earlier one. */
    TrailLine plus(TrailLine other) {
        return new TrailLine(
                event,
                by,
                abridged,
                first.isBefore(other.first) ? first : other.first,
                last.isAfter(other.last) ? last : other.last,
                count + other.count);
    }

    TrailLine withOneLess() {
        return new TrailLine(event, by, abridged, first, last, count - 1);
    }

    /** Only the kind, the times and the author's role, with this name. */
    TrailLine abridgedTo(Optional<LoginName> name) {
        return new TrailLine(
                AccessEvent.of(event.kind()),
                TrailAuthor.of(by.role(), name),
                true,
                first,
                last,
                count);
    }

    int octets() {
        return RecordJson.write(this).getBytes(StandardCharsets.UTF_8).length;
    }

    /** As results have it, with the present name of the account's own user. */
    AccessTrail.Step shown(LoginName user) {
        boolean isUser = by.role() == TrailAuthor.Role.USER;
        return new AccessTrail.Step(
                last,
                event.kind(),
                event.detail().map(PrivateText::new),
                isUser ? Optional.of(user) : by.name(),
                isUser,
                by.address(),
                Optional.of(by.role()),
                by.program(),
                event.share(),
                Optional.of(new AccessTrail.Repeated(count, first)).filter(_ -> count > 1),
                abridged);
    }
}
