package io.culver.node.frame.api;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.catalogue.Section;
import io.culver.storage.catalogue.SectionName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records as JSON in a section of the {@link Registry}. Their fields are a stored format. Reading
 * or changing a damaged row fails with {@code CORRUPTION}, and a {@linkplain Registry#LOCKED
 * locked} one with {@code UNAVAILABLE}.
 */
public final class Table<T extends Record> {
    private static final Logger log = LoggerFactory.getLogger(Table.class);

    /** Of a change that others keep overtaking. */
    private static final int ATTEMPTS = 100;

    /** By how much the longest pause grows with each attempt. */
    private static final Duration PAUSE_STEP = Duration.ofMillis(2);

    private static final int PAGE = 500;

    private final Registry registry;
    private final String section;
    private final Class<T> type;
    private final StoredSecrets secrets;
    private final Predicate<T> hasSecret;
    private final Function<T, Optional<AccountId>> owner;

    /**
     * A row of any state.
     *
     * @param value absent if it is damaged, or if its key is missing
     */
    public record Scanned<T>(String name, Optional<T> value, boolean isDamaged) {}

    /**
     * @param type a public record whose fields have the types that results can have
     */
    public Table(Registry registry, SectionName section, Class<T> type) {
        this(registry, section, type, StoredSecrets.NONE, _ -> false);
    }

    /** A table whose rows are sealed if they have a secret. */
    public Table(
            Registry registry,
            SectionName section,
            Class<T> type,
            StoredSecrets secrets,
            Predicate<T> hasSecret) {
        this(registry, section.text(), type, secrets, hasSecret, _ -> Optional.empty());
    }

    private Table(
            Registry registry,
            String section,
            Class<T> type,
            StoredSecrets secrets,
            Predicate<T> hasSecret,
            Function<T, Optional<AccountId>> owner) {
        this.secrets = secrets;
        this.hasSecret = hasSecret;
        this.registry = registry;
        this.section = section;
        this.type = type;
        this.owner = owner;
    }

    /** The same table, which writes each row as {@linkplain Registry#ownedBy its owner's}. */
    public Table<T> withOwners(Function<T, Optional<AccountId>> owners) {
        return new Table<>(registry, section, type, secrets, hasSecret, owners);
    }

    private Registry writerOf(T value) {
        return owner.apply(value).map(registry::ownedBy).orElse(registry);
    }

    /** Divides the 4,096 sections of a form with {@code XYZ} among the slices. */
    public static Stream<SectionName> sectionsOf(Section kind, DirectorySlice slice) {
        return IntStream.iterate(slice.index(), it -> it < 4_096, it -> it + DirectorySlice.COUNT)
                .mapToObj(it -> kind.at(HexFormat.of().toHexDigits(it, 3)));
    }

    public Optional<T> find(String name) {
        return registry.find(section, name).map(this::read);
    }

    /**
     * As {@link Registry#list}. Leaves out damaged and locked rows, so that the others can be used.
     */
    public List<Map.Entry<String, T>> list(String after, int limit) {
        List<Map.Entry<String, T>> sound = new ArrayList<>();
        String last = after;
        boolean hasMore = true;
        while (hasMore && sound.size() < limit) {
            int wanted = limit - sound.size();
            List<Registry.Row> rows = registry.list(section, last, wanted);
            for (Registry.Row row : rows) {
                readIfSound(row).ifPresent(it -> sound.add(Map.entry(row.name(), it)));
                last = row.name();
            }
            hasMore = rows.size() == wanted;
        }
        return sound;
    }

    /** All rows, of a section that is bounded. */
    public List<Map.Entry<String, T>> all() {
        return stream().toList();
    }

    /** All rows. Reads as they are needed. */
    public Stream<Map.Entry<String, T>> stream() {
        return Stream.iterate(
                        list("", PAGE),
                        page -> !page.isEmpty(),
                        page ->
                                page.size() < PAGE
                                        ? List.of()
                                        : list(page.getLast().getKey(), PAGE))
                .flatMap(List::stream);
    }

    /** All rows, also those that cannot be read. Reads {@code page} rows at a time. */
    public Stream<Scanned<T>> scan(int page) {
        return Registry.scan(registry, section, page).map(this::scanned);
    }

    /** One row of {@link #scan}. */
    public Optional<Scanned<T>> inspect(String name) {
        return registry.find(section, name).map(this::scanned);
    }

    private Scanned<T> scanned(Registry.Row row) {
        Optional<T> value = readIfSound(row);
        return new Scanned<>(row.name(), value, value.isEmpty() && !isLocked(row));
    }

    private static boolean isLocked(Registry.Row row) {
        return row.value().equals(Registry.LOCKED);
    }

    /** Stores a sound row again, and so with the key that is now the right one. */
    public void rewrite(String name) {
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<Registry.Row> row = registry.find(section, name);
            Optional<T> value = row.flatMap(this::readIfSound);
            if (value.isEmpty() || writerOf(value.get()).replace(row.get(), row.get().value())) {
                return;
            }
        }
        throw overtaken();
    }

    /** As {@link #find}, but a damaged or locked row counts as none. */
    public Optional<T> findIfSound(String name) {
        return registry.find(section, name).flatMap(this::readIfSound);
    }

    /** Returns false, and changes nothing, if a row has this name. */
    @CanIgnoreReturnValue
    public boolean add(String name, T value) {
        return writerOf(value).add(new Registry.Row(section, name, write(name, value)));
    }

    /** Adds or replaces a row. Writes nothing if the row has this value already. */
    public void put(String name, T value) {
        putOrDelete(name, Optional.of(value));
    }

    /** As {@link #put}, but deletes the row if the value is absent. */
    public void putOrDelete(String name, Optional<T> value) {
        update(name, _ -> value);
    }

    /** Returns whether there was a damaged row. */
    @CanIgnoreReturnValue
    public boolean deleteIfDamaged(String name) {
        return registry.find(section, name)
                .filter(it -> scanned(it).isDamaged())
                .map(registry::delete)
                .orElse(false);
    }

    /** Returns whether there was a damaged row, and this call has replaced it. */
    @CanIgnoreReturnValue
    public boolean replaceIfDamaged(String name, Supplier<T> value) {
        return registry.find(section, name)
                .filter(it -> scanned(it).isDamaged())
                .map(it -> registry.replace(it, write(name, value.get())))
                .orElse(false);
    }

    /** Succeeds if there is no such row, and if it is damaged or locked. */
    public void delete(String name) {
        for (int i = 0; i < ATTEMPTS; i++) {
            if (Registry.findToDelete(registry, section, name).map(registry::delete).orElse(true)) {
                return;
            }
        }
        throw overtaken();
    }

    /**
     * Adds, replaces or deletes a row atomically, and returns what it is afterwards.
     *
     * @param change is called again if another change came first; may throw to change nothing
     */
    @CanIgnoreReturnValue
    public Optional<T> update(String name, UnaryOperator<Optional<T>> change) {
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<Registry.Row> row = registry.find(section, name);
            Optional<T> before = row.map(this::read);
            Optional<T> after = change.apply(before);
            if (after.equals(before) || store(name, row, after)) {
                return after;
            }
            // The clock's last digits differ between writers, who would otherwise collide again.
            LockSupport.parkNanos(
                    Math.floorMod(System.nanoTime() * 7919, (i + 1) * PAUSE_STEP.toNanos()));
        }
        throw overtaken();
    }

    private static MailException overtaken() {
        return new MailException(MailError.UNAVAILABLE, "too many changes at once: try again");
    }

    private boolean store(String name, Optional<Registry.Row> row, Optional<T> next) {
        if (row.isEmpty()) {
            return add(name, next.orElseThrow());
        }
        return next.isEmpty()
                ? registry.delete(row.get())
                : writerOf(next.get()).replace(row.get(), write(name, next.get()));
    }

    private T read(Registry.Row row) {
        if (isLocked(row)) {
            throw Cause.MISSING_KEY.because("the key of a task or file");
        }
        return readIfSound(row)
                .orElseThrow(() ->
                        new MailException(
                                MailError.CORRUPTION,
                                "a stored record is damaged: the log of the mailbox node names it"));
    }

    private Optional<T> readIfSound(Registry.Row row) {
        if (isLocked(row)) {
            return Optional.empty();
        }
        String json = secrets.open(row).utf8();
        Optional<T> value =
                Optional.of(json)
                        .filter(it -> ChecksummedJson.isSound(it, section, row.name()))
                        .flatMap(this::parse);
        if (value.isEmpty()) {
            log.atWarn()
                    .addKeyValue("section", section)
                    .addKeyValue("row", row.name())
                    .log("Stored record is damaged");
        }
        return value;
    }

    /**
     * A row with the right checksum that cannot be read is of a later version, and must not be
     * deleted as damaged.
     */
    private Optional<T> parse(String json) {
        try {
            return Optional.of(RecordJson.readResult(type, json));
        } catch (MailException _) {
            if (ChecksummedJson.hasChecksum(json)) {
                throw Cause.NEWER_FORMAT.refusal();
            }
            return Optional.empty();
        }
    }

    private Octets write(String name, T value) {
        Octets json = Octets.ofUtf8(ChecksummedJson.seal(RecordJson.write(value), section, name));
        return hasSecret.test(value) ? secrets.seal(section, name, json) : json;
    }
}
