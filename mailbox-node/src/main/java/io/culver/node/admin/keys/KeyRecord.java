package io.culver.node.admin.keys;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.Octets;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.codec.SealingKey;
import io.culver.storage.codec.SealingKeys;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The fingerprints of the keys that a store's data may need. One row of the registry, with a line
 * {@code SETTING FINGERPRINT} for each. Other lines are ignored, so that damage stops nothing.
 */
public record KeyRecord(Set<String> lines) {
    public static final String SECTION = CoreSections.STORE.at().text();
    public static final String NAME = "keys";

    /** The line that says that the record also covers what versions before 0.7 have stored. */
    static final String COMPLETE = "complete";

    static final String FINGERPRINT = "[0-9a-f]{16}";

    public static KeyRecord of(Optional<Octets> value) {
        String text = value.orElse(Octets.EMPTY).ascii();
        return new KeyRecord(Set.copyOf(text.lines().toList()));
    }

    static KeyRecord read(Registry registry) {
        return of(registry.find(SECTION, NAME).map(Registry.Row::value));
    }

    /** Changes the stored lines atomically, and returns the result. */
    @CanIgnoreReturnValue
    static KeyRecord update(Registry registry, Consumer<Set<String>> change) {
        while (true) {
            Optional<Registry.Row> row = registry.find(SECTION, NAME);
            KeyRecord before = of(row.map(Registry.Row::value));
            Set<String> lines = new TreeSet<>(before.lines);
            change.accept(lines);
            Octets value = Octets.ofAscii(String.join("\n", lines));
            if (lines.equals(before.lines)
                    || Registry.put(registry, row, new Registry.Row(SECTION, NAME, value))) {
                return new KeyRecord(lines);
            }
        }
    }

    /**
     * From now on, a key is recorded before it first encrypts something, also by a node that has
     * the wrong file.
     */
    public static void watch(Registry registry, String setting, SealingKeys keys) {
        var isRecorded = new AtomicBoolean();
        keys.watch(() -> {
            if (!isRecorded.get()) {
                update(registry, it -> it.add(line(setting, keys.fingerprints().getFirst())));
                isRecorded.set(true);
            }
        });
    }

    /** Fails with {@link UnusableStoreException} if a worthless key would be taken into use. */
    public static void requireUsable(Registry registry, String setting, SealingKeys keys) {
        for (String first : keys.fingerprints().stream().limit(1).toList()) {
            Optional<String> refusal = SealingKey.refusalOf(setting, first);
            if (refusal.isPresent() && !read(registry).lines.contains(line(setting, first))) {
                throw new UnusableStoreException(refusal.get());
            }
        }
    }

    static String line(String setting, String fingerprint) {
        return setting + " " + fingerprint;
    }

    /** The lines of this setting whose keys are not among these. */
    public List<String> missing(String setting, SealingKeys keys) {
        List<String> present = keys.fingerprints().stream().map(it -> line(setting, it)).toList();
        return lines.stream()
                .filter(it ->
                        it.matches(line(Pattern.quote(setting), FINGERPRINT))
                                && !present.contains(it))
                .sorted()
                .toList();
    }
}
