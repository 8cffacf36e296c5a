package io.culver.mailbox.codec;

import io.culver.mailbox.domain.ObjectId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The objects that neither a checkpoint nor its past needs, and that are yet to be deleted.
 *
 * @param groups oldest first
 * @param needsCheckpoint whether they are worth a checkpoint even if the account never changes
 *     again, as they have its expired past
 */
public record Superseded(List<Group> groups, boolean needsCheckpoint) {
    public static final Superseded NONE = new Superseded(List.of(), false);

    public Superseded {
        groups = groups.stream().filter(it -> !it.objects().isEmpty()).toList();
    }

    /**
     * The objects that one checkpoint freed.
     *
     * @param keptUntil the first checkpoint from then on deletes them
     */
    public record Group(Instant keptUntil, List<ObjectId> objects) {
        public Group {
            objects = List.copyOf(objects);
        }
    }

    /** Objects that the next checkpoint deletes. */
    public static Superseded of(List<ObjectId> objects) {
        return new Superseded(List.of(new Group(Instant.EPOCH, objects)), false);
    }

    public List<ObjectId> all() {
        return groups.stream().flatMap(it -> it.objects().stream()).toList();
    }

    /** Those that may be deleted at this time. */
    public List<ObjectId> due(Instant now) {
        return groups.stream()
                .filter(it -> !it.keptUntil().isAfter(now))
                .flatMap(it -> it.objects().stream())
                .toList();
    }

    /** Those that are not {@link #due}. */
    public List<Group> kept(Instant now) {
        return groups.stream().filter(it -> it.keptUntil().isAfter(now)).toList();
    }

    /** These objects and another group. */
    public Superseded plus(Group group) {
        List<Group> more = new ArrayList<>(groups);
        more.add(group);
        return new Superseded(more, needsCheckpoint);
    }
}
