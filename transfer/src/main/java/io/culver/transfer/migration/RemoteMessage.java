package io.culver.transfer.migration;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.Octets;
import io.culver.model.Uid;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.jspecify.annotations.Nullable;

/**
 * A message in a FETCH response of the other server.
 *
 * @param size RFC822.SIZE, which some servers only estimate
 * @param content empty if it was not requested, or not sent
 */
record RemoteMessage(
        Uid uid,
        long size,
        Optional<InternalDate> date,
        Flags flags,
        Optional<Octets> content,
        Numbers numbers) {
    /**
     * What only an import that keeps UIDs needs.
     *
     * @param position the message's sequence number
     * @param modSeq 0 if it was not requested
     */
    record Numbers(long position, long modSeq, Optional<InternalDate> saved) {}

    /** {@code date-time} RFC 9051 §9 */
    private static final DateTimeFormatter DATE =
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern("d-MMM-yyyy HH:mm:ss Z")
                    .toFormatter(Locale.US);

    /**
     * Parses {@code msg-att} of RFC 9051 §9, as far as this import requests it. Angus Mail's own
     * parser would lose the time zone of INTERNALDATE.
     *
     * @param invalidFlags gets the flags that cannot be stored here
     * @return empty for an unsolicited response, which has no UID
     */
    static Optional<RemoteMessage> read(IMAPResponse in, Consumer<String> invalidFlags)
            throws IOException {
        long uid = 0;
        long size = 0;
        long modSeq = 0;
        Optional<InternalDate> saved = Optional.empty();
        Optional<InternalDate> date = Optional.empty();
        Flags flags = Flags.NONE;
        Optional<Octets> content = Optional.empty();
        if (!in.isNextNonSpace('(')) {
            throw new IOException("the server sent an invalid FETCH response");
        }
        while (!in.isNextNonSpace(')')) {
            String item = Optional.ofNullable(in.readAtom()).orElse("").toUpperCase(Locale.ROOT);
            switch (item) {
                case "UID" -> uid = in.readLong();
                case "RFC822.SIZE" -> size = in.readLong();
                case "INTERNALDATE" -> date = date(in.readString());
                case "SAVEDATE" -> saved = date(in.readString());
                case "MODSEQ" -> modSeq = modSeq(in.readSimpleList());
                case "FLAGS" -> flags = flags(in.readSimpleList(), invalidFlags);
                case "BODY[", "BODY[HEADER" -> {
                    in.skip(1); // the closing bracket
                    content = content(in.readByteArray());
                }
                default ->
                        throw new IOException(
                                "the server sent a FETCH item that was not requested: " + item);
            }
        }
        return uid < 1 || uid > Uid.MAX
                ? Optional.empty()
                : Optional.of(
                        new RemoteMessage(
                                new Uid(uid),
                                size,
                                date,
                                flags,
                                content,
                                new Numbers(in.getNumber(), modSeq, saved)));
    }

    private static long modSeq(String @Nullable [] list) throws IOException {
        try {
            return Long.parseLong(list == null || list.length != 1 ? "" : list[0]);
        } catch (NumberFormatException e) {
            throw new IOException("the server sent an invalid mod-sequence", e);
        }
    }

    private static Optional<InternalDate> date(@Nullable String text) {
        try {
            return Optional.ofNullable(text)
                    .map(it -> InternalDate.of(OffsetDateTime.parse(it.strip(), DATE)));
        } catch (DateTimeException | IllegalArgumentException _) {
            return Optional.empty(); // the import then uses its own date
        }
    }

    /** Omits {@code \Recent}, which clients cannot set. RFC 3501 §2.3.2 */
    private static Flags flags(String @Nullable [] names, Consumer<String> invalidFlags) {
        if (names == null) {
            return Flags.NONE;
        }
        List<Flag> flags = new ArrayList<>();
        for (String name : names) {
            try {
                if (!name.equalsIgnoreCase("\\Recent") && !name.isEmpty()) {
                    flags.add(Flag.of(name));
                }
            } catch (IllegalArgumentException _) {
                invalidFlags.accept(name);
            }
        }
        return Flags.copyOf(flags);
    }

    private static Optional<Octets> content(@Nullable ByteArray octets) {
        return Optional.ofNullable(octets).map(it -> Octets.wrap(it.getNewBytes()));
    }
}
