package io.culver.storage;

import io.culver.storage.StoreNotes.Note;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps mail from going where nobody will look for it: into a store that a restored one has
 * replaced, or into a datacenter that the store has left. Thread-safe. ADR 0119, ADR 0120
 */
public final class Succession {
    /** How often a process that serves the store calls {@link #check}. */
    public static final Duration BETWEEN_CHECKS = Duration.ofSeconds(5);

    /**
     * By then each such process has checked, also if a far datacenter has let one read time out.
     */
    public static final Duration NOTICE = BETWEEN_CHECKS.multipliedBy(4);

    /** Restores of one backup that have replaced each other. */
    private static final int SUCCESSORS = 100;

    /** Absent for a store in memory, which has no backups. */
    private final Optional<StoreNotes> notes;

    private volatile Map<Note, String> checked = Map.of();

    public Succession(Optional<StoreNotes> notes) {
        this.notes = notes;
    }

    /**
     * A store that was in use before this one.
     *
     * @param place its keyspace or directory
     * @param use what was found there
     * @param isRetired whether it takes no more mail
     */
    public record Former(String place, StoreNotes.Use use, boolean isRetired) {}

    /** The text of a note that names a store. */
    private record Name(String id, String place) {
        static Name parse(String text) {
            String[] parts = text.split(" ", 2);
            return new Name(parts[0], parts.length > 1 ? parts[1] : "");
        }

        String text() {
            return id + " " + place;
        }
    }

    /** Returns why this process must not serve the store, in words for the operator. */
    public Optional<String> check() {
        return notes.flatMap(own -> {
            Map<Note, String> read = own.readAsServer();
            Optional<String> other = find(read, Note.ID).flatMap(it -> exchanged(own, it));
            if (other.isPresent()) {
                return other;
            }
            if (read.containsKey(Note.ID) || id().isEmpty()) { // a new keyspace gets its id last
                checked = read;
            }
            return find(read, Note.SUCCESSOR)
                    .map(it -> replaced(own, Name.parse(it)))
                    .or(() -> find(read, Note.HOME).flatMap(it -> moved(own, it)));
        });
    }

    /** All that the process has in memory is of the store that it has checked before. */
    private Optional<String> exchanged(StoreNotes own, String id) {
        return id().filter(before -> !before.equals(id))
                .map(before ->
                        "the store %s is another one than at this node's start (%s, now %s): check that its volume is mounted"
                                .formatted(own.place(), before, id));
    }

    private static String replaced(StoreNotes own, Name successor) {
        return "the store %s was replaced by %s, which was restored from its backup and adopted, so new mail would be lost here: use that store. To go back to this one, stop that one, and %s"
                .formatted(own.place(), successor.place(), own.wayBack());
    }

    private static Optional<String> moved(StoreNotes own, String home) {
        return own.datacenter()
                .filter(it -> !it.equals(home))
                .map(it ->
                        "the store %s has moved from datacenter %s to %s: set culver.cassandra.datacenter to %s"
                                .formatted(own.place(), it, home, home));
    }

    /** The store's id, as of the last check. An embedded store gets one at its first backup. */
    public Optional<String> id() {
        return find(checked, Note.ID);
    }

    /** The id of the store whose place this one has taken, as of the last check. */
    public Optional<String> replaces() {
        return find(checked, Note.REPLACES);
    }

    /** Records that this store is restored from a backup of that one. */
    public void nameParent(String id, String place) {
        notes.ifPresent(it -> it.write(Note.PARENT, new Name(id, place).text()));
    }

    /** Records in a backup that it is of this store. */
    public void nameAsParentOf(StoreNotes backup) {
        notes.ifPresent(own -> {
            backup.write(Note.PARENT, nameOf(own).text());
            if (!own.place().equals(own.read().get(Note.PLACE))) {
                own.write(Note.PLACE, own.place());
            }
        });
    }

    /**
     * Retires this store if it was moved aside for a restored one, whose adoption could not find
     * it. For a start only: a rehearsal stops no process.
     */
    public void retireIfMovedAside() {
        notes.ifPresent(own -> {
            Map<Note, String> read = own.read();
            Optional<StoreNotes> successor =
                    find(read, Note.PLACE)
                            .filter(it -> !it.equals(own.place()))
                            .flatMap(own::at)
                            .filter(it -> replaces(it, read));
            if (successor.isPresent()) {
                own.write(Note.SUCCESSOR, nameOf(successor.get()).text());
                own.write(Note.PLACE, own.place()); // so that the usual way back lasts
            }
        });
    }

    private static boolean replaces(StoreNotes other, Map<Note, String> own) {
        return find(other.read(), Note.REPLACES)
                .filter(it -> it.equals(own.get(Note.ID)))
                .isPresent();
    }

    /** Records that another store has taken this one's place. */
    public void retireFor(String id, String place) {
        notes.ifPresent(it -> it.write(Note.SUCCESSOR, new Name(id, place).text()));
    }

    /**
     * Takes the place of the store that this one was restored from. Can be repeated. A store that
     * is served is left alone, as this one may be a rehearsal.
     *
     * @param evenIfServed whether its processes must stop
     * @return absent if there is nothing to do, or that store is out of reach
     */
    public Optional<Former> retireFormer(boolean evenIfServed) {
        if (notes.isEmpty()) {
            return Optional.empty();
        }
        StoreNotes own = notes.get();
        Map<Note, String> read = own.read();
        Optional<Name> parent = find(read, Note.PARENT).map(Name::parse);
        if (parent.isEmpty() || (read.containsKey(Note.REPLACES) && !evenIfServed)) {
            return Optional.empty();
        }
        Name self = nameOf(own);
        Optional<Former> former =
                lastSuccessor(own, parent.get(), self).map(it -> retire(it, self, evenIfServed));
        if (former.filter(it -> !it.isRetired() && it.use() == StoreNotes.Use.SERVED).isEmpty()) {
            own.write(Note.REPLACES, parent.get().id());
        }
        return former;
    }

    /**
     * The place of the store that this one was restored from, and those of its successors but this
     * one.
     */
    public List<String> formerPlaces() {
        List<String> places = new ArrayList<>();
        notes.ifPresent(own -> {
            Map<Note, String> read = own.read();
            Optional<Name> next = find(read, Note.PARENT).map(Name::parse);
            while (next.isPresent()
                    && !next.get().id().equals(read.get(Note.ID))
                    && places.size() < SUCCESSORS) {
                places.add(next.get().place());
                next =
                        own.at(next.get().place())
                                .flatMap(it -> find(it.read(), Note.SUCCESSOR))
                                .map(Name::parse);
            }
        });
        return places;
    }

    /**
     * Whether the other store is the one that this was restored from, or has taken its place. True
     * if that is not recorded.
     */
    public boolean mayStemFrom(Succession other) {
        Optional<String> parent =
                notes.flatMap(it -> find(it.read(), Note.PARENT)).map(it -> Name.parse(it).id());
        Map<Note, String> read = other.notes.map(StoreNotes::read).orElse(Map.of());
        return parent.isEmpty()
                || parent.equals(find(read, Note.ID))
                || parent.equals(find(read, Note.REPLACES));
    }

    private static Former retire(StoreNotes former, Name successor, boolean evenIfServed) {
        StoreNotes.Use use = evenIfServed ? StoreNotes.Use.UNKNOWN : former.use();
        boolean retires = evenIfServed || use == StoreNotes.Use.UNUSED;
        if (retires) {
            former.write(Note.SUCCESSOR, successor.text());
        }
        return new Former(former.place(), use, retires);
    }

    /** The parent, or the store that has its role since earlier restores. */
    private static Optional<StoreNotes> lastSuccessor(StoreNotes own, Name parent, Name self) {
        Name wanted = parent;
        for (int i = 0; i < SUCCESSORS; i++) {
            Optional<StoreNotes> found = own.at(wanted.place());
            Map<Note, String> read = found.map(StoreNotes::read).orElse(Map.of());
            // A restore into the parent's own place leaves nothing of it but the second note.
            boolean isWanted =
                    wanted.id().equals(read.get(Note.ID))
                            || wanted.id().equals(read.get(Note.REPLACES));
            if (!isWanted || self.id().equals(read.get(Note.ID))) {
                return Optional.empty();
            }
            Optional<String> successor = find(read, Note.SUCCESSOR);
            if (successor.isEmpty()) {
                return found;
            }
            wanted = Name.parse(successor.get());
        }
        return Optional.empty();
    }

    private static Name nameOf(StoreNotes store) {
        Optional<String> stored = find(store.read(), Note.ID);
        String id = stored.orElseGet(() -> UUID.randomUUID().toString());
        if (stored.isEmpty()) {
            store.write(Note.ID, id);
        }
        return new Name(id, store.place());
    }

    /** The datacenter in which the store was last served, if it is not that of this process. */
    public Optional<String> formerHome() {
        Optional<String> here = notes.flatMap(StoreNotes::datacenter);
        if (here.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> last = find(notes.orElseThrow().read(), Note.SERVED_IN);
        if (last.isEmpty()) {
            serveHere();
        }
        return last.filter(it -> !it.equals(here.get()));
    }

    /** Records that the store is served in the datacenter of this process. */
    public void serveHere() {
        notes.ifPresent(own -> own.datacenter().ifPresent(it -> own.write(Note.SERVED_IN, it)));
    }

    private static Optional<String> find(Map<Note, String> read, Note note) {
        return Optional.ofNullable(read.get(note));
    }
}
