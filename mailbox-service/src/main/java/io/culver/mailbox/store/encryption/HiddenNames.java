package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.Registry.Row;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Stores rows whose names are secret, and still finds them by the beginning of their first word.
 * ADR 0135
 *
 * <p>The stored section is a keyed hash of the section. The stored name has a short keyed hash of
 * each beginning of that word, and one of the whole name. The value is the whole row, encrypted.
 * Rows that are plain, or have an earlier key, are found until they are {@linkplain #convert
 * converted}. Thread-safe.
 */
record HiddenNames(Registry stored, NameKeys keys, RandomGenerator random) {
    /** Longer words are told apart after decryption. A stored format, as are the next two. */
    private static final int LETTERS = 16;

    private static final int DIGITS_PER_LETTER = 4;

    /** Values are padded to a multiple, as their length would point to a login name. */
    private static final int BLOCK = 256;

    private static String hash(SealingKey key, String use, String text) {
        return key.derive((use + "\0" + text).getBytes(StandardCharsets.UTF_8)).fingerprint();
    }

    private static String section(SealingKey key, String section) {
        return CoreSections.HIDDEN.at(hash(key, "section", section)).text();
    }

    private static String beginning(SealingKey key, String section, String name) {
        var word = new StringBuilder(section).append('\0');
        var hashes = new StringBuilder();
        for (int letter : name.codePoints().takeWhile(it -> it != ' ').limit(LETTERS).toArray()) {
            String whole = hash(key, "letters", word.appendCodePoint(letter).toString());
            hashes.append(whole, 0, DIGITS_PER_LETTER);
        }
        return hashes.toString();
    }

    /** The space sorts a word before the longer ones that begin with it, as in a plain section. */
    private static String name(SealingKey key, String section, String name) {
        return beginning(key, section, name) + " " + hash(key, "name", section + "\0" + name);
    }

    private static byte[] place(String section, String name) {
        return (section + "\0" + name).getBytes(StandardCharsets.UTF_8);
    }

    private Row hide(SealingKey key, Row row) {
        byte[] address = place(row.section(), row.name());
        int size = 2 * Integer.BYTES + address.length + row.value().size();
        ByteBuffer plain =
                ByteBuffer.allocate(Math.ceilDiv(size, BLOCK) * BLOCK)
                        .putInt(address.length)
                        .putInt(row.value().size())
                        .put(address)
                        .put(row.value().shared())
                        .rewind();
        String section = section(key, row.section());
        String name = name(key, row.section(), row.name());
        return new Row(section, name, key.seal(plain, place(section, name), random));
    }

    /** Absent if the row is damaged, or has another key. */
    private static Optional<Row> reveal(SealingKey key, Row hidden) {
        return key.open(
                        hidden.value(),
                        0,
                        hidden.value().size(),
                        place(hidden.section(), hidden.name()))
                .map(it -> parse(it.shared()));
    }

    private static Row parse(byte[] plain) {
        ByteBuffer sizes = ByteBuffer.wrap(plain);
        int addressSize = sizes.getInt();
        int valueSize = sizes.getInt();
        int value = sizes.position() + addressSize;
        String[] address =
                new String(plain, sizes.position(), addressSize, StandardCharsets.UTF_8)
                        .split("\0", 2);
        Octets octets = Octets.wrap(Arrays.copyOfRange(plain, value, value + valueSize));
        return new Row(address[0], address[1], octets);
    }

    /**
     * Absent if no key opens the row.
     *
     * @param known keeps the keys during a scan, so that they are read again only if none fits
     */
    Optional<Row> reveal(Row hidden, List<SealingKey> known) {
        Supplier<Optional<Row>> attempt =
                () -> known.stream().flatMap(it -> reveal(it, hidden).stream()).findFirst();
        return attempt.get()
                .or(() -> {
                    known.clear();
                    known.addAll(keys.usable());
                    return attempt.get();
                });
    }

    /** A row in one of the forms in which it is stored. */
    private record Form(Row stored, Row plain) {}

    /** The oldest form first, so that a conversion cannot overtake the reader. */
    private List<Form> forms(String section, String name) {
        List<Form> forms = new ArrayList<>();
        stored.find(section, name).ifPresent(it -> forms.add(new Form(it, it)));
        for (SealingKey key : keys.usable()) {
            stored.find(section(key, section), name(key, section, name))
                    .ifPresent(it -> forms.add(formOf(key, it, section, name)));
        }
        return forms;
    }

    /** A damaged row keeps its stored value, so that it can be deleted. */
    private static Form formOf(SealingKey key, Row hidden, String section, String name) {
        return new Form(
                hidden,
                reveal(key, hidden).orElseGet(() -> new Row(section, name, hidden.value())));
    }

    Optional<Row> find(String section, String name) {
        return forms(section, name).stream().map(Form::plain).findFirst();
    }

    /** Up to {@code limit} rows whose names are longer than this beginning of a word. */
    List<Row> beginningWith(String section, String letters, int limit) {
        Map<String, Row> found = new TreeMap<>(Registry.ORDER);
        stored.list(section, letters, limit).forEach(it -> found.put(it.name(), it));
        for (SealingKey key : keys.usable()) {
            String beginning = beginning(key, section, letters);
            stored.list(section(key, section), beginning, limit).stream()
                    .takeWhile(it -> it.name().startsWith(beginning))
                    .flatMap(it -> reveal(key, it).stream())
                    .forEach(it -> found.put(it.name(), it));
        }
        return found.values().stream()
                .filter(it -> it.name().startsWith(letters))
                .limit(limit)
                .toList();
    }

    boolean add(Row row) {
        return forms(row.section(), row.name()).isEmpty() && put(row);
    }

    private boolean put(Row row) {
        Optional<SealingKey> key = keys.active();
        if (key.isEmpty()) {
            return stored.add(row);
        }
        Row hidden = hide(key.get(), row);
        boolean isAdded = stored.add(hidden);
        // A rotation may have passed this row's place meanwhile, and will delete the key.
        if (!isSame(key, keys.active())) {
            move(hidden, row);
        }
        return isAdded;
    }

    private static boolean isSame(Optional<SealingKey> one, Optional<SealingKey> other) {
        return one.map(SealingKey::fingerprint).equals(other.map(SealingKey::fingerprint));
    }

    private void move(Row from, Row row) {
        var _ = put(row);
        stored.delete(from);
    }

    boolean delete(Row expected) {
        List<Form> forms = forms(expected.section(), expected.name());
        if (forms.stream().noneMatch(it -> it.plain.equals(expected))) {
            return false;
        }
        forms.forEach(it -> stored.delete(it.stored));
        return true;
    }

    /**
     * Gives a stored row the active key, or deletes it if it is unwanted or nothing opens it.
     *
     * @param present the active key as the walk began, whose rows cost no further read
     */
    void convert(Row row, Optional<SealingKey> present, Predicate<Row> isWanted) {
        boolean isHidden = CoreSections.HIDDEN.has(row.section());
        if (isHidden && present.flatMap(it -> reveal(it, row)).isPresent()) {
            return;
        }
        Optional<Row> plain = isHidden ? reveal(row, new ArrayList<>()) : Optional.of(row);
        if (plain.filter(isWanted).isEmpty()) {
            stored.delete(row);
        } else if (!isHidden || keys.active().flatMap(it -> reveal(it, row)).isEmpty()) {
            move(row, plain.get());
        }
    }
}
