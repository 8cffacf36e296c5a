package io.culver.standalone.command;

import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key rows of a backup as text, for a mailbox node that cannot read the backup itself. They
 * stay encrypted. The last line shows that none is missing.
 */
final class PrintedKeys {
    private static final String FIRST = "culver data keys";
    private static final String LAST = "end";
    private static final Pattern ROW = Pattern.compile("([0-9a-f-]{36}) ([A-Za-z0-9+/=]+)");

    private PrintedKeys() {}

    /** Leaves out damaged rows. */
    static void write(KeyRows rows, PrintWriter out) {
        out.write(FIRST + "\n");
        for (int section = 0; section < KeyRows.SECTIONS; section++) {
            for (Supplier<DataKey> row : rows.list(section).values()) {
                out.write(KeyRows.sound(row).map(PrintedKeys::line).orElse(""));
            }
        }
        out.write(LAST + "\n");
        out.flush();
    }

    private static String line(DataKey key) {
        return key.account()
                + " "
                + Base64.getEncoder().encodeToString(KeyCodec.encode(key).toArray())
                + "\n";
    }

    /** Keeps only the rows of these accounts. */
    static Map<AccountId, DataKey> read(Path file, Set<AccountId> wanted) throws IOException {
        Map<AccountId, DataKey> found = new HashMap<>();
        try (var in =
                new BufferedReader(
                        new InputStreamReader(
                                StandardStreams.open(file), StandardCharsets.ISO_8859_1))) {
            char[] first = new char[FIRST.length()];
            if (in.read(first) < 0
                    || !FIRST.equals(new String(first))
                    || !"".equals(in.readLine())) {
                throw new IllegalArgumentException(
                        file
                                + " is neither a backup's directory nor the output of 'culver encryption recover-key --print'");
            }
            for (String line = in.readLine(); !LAST.equals(line); line = in.readLine()) {
                Matcher row = ROW.matcher(line == null ? "" : line);
                if (!row.matches()) {
                    throw new IllegalArgumentException(
                            "the keys in " + file + " are cut off or damaged: print them again");
                }
                var account = new AccountId(UUID.fromString(row.group(1)));
                if (wanted.contains(account)) {
                    KeyRows.sound(() ->
                                    KeyCodec.decodeKey(
                                            account,
                                            Octets.wrap(Base64.getDecoder().decode(row.group(2)))))
                            .ifPresent(it -> found.put(account, it));
                }
            }
        }
        return found;
    }
}
