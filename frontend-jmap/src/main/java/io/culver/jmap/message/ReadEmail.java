package io.culver.jmap.message;

import io.culver.jmap.core.RequestRooms;
import io.culver.mime.BodyLists;
import io.culver.mime.MimeLimits;
import io.culver.mime.ParsedMessage;
import io.culver.mime.TransferEncoding;
import io.culver.model.BodyPart;
import io.culver.model.Octets;
import io.culver.model.PartialMeta;
import io.culver.model.RawText;
import io.culver.model.Span;
import io.culver.model.email.EmailRow;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One email while its properties are made. Each part of it is parsed once. */
public final class ReadEmail {
    /** Larger parts in base64 are not decoded to count their octets, if their lines are regular. */
    private static final int COUNTED = 256 << 10;

    private static final Pattern BASE64_END =
            Pattern.compile("[A-Za-z0-9+/]\\r\\n[A-Za-z0-9+/]+(={0,2})(\\r\\n)*\\z");

    private final Optional<EmailRow> row;
    private final String blobId;
    private final long size;
    private final Supplier<PartialMeta> meta;
    private final Function<Span, InputStream> octets;
    private final Map<Span, List<WrittenField>> headers = new HashMap<>();
    private final Map<Span, Long> sizes = new HashMap<>();
    private final Map<Span, String> partIds = new HashMap<>();
    private @Nullable BodyLists lists;

    public ReadEmail(EmailRow row, EmailContents contents) {
        this.row = Optional.of(row);
        blobId = Blobs.idOf(row.id());
        size = row.size();
        meta = () -> contents.meta(row);
        octets = it -> contents.open(row, it);
    }

    /** A message that is in no mailbox. RFC 8621 §4.9 */
    public ReadEmail(String blobId, byte[] message) {
        ParsedMessage parsed = Blobs.parse(new ByteArrayInputStream(message));
        var known =
                new PartialMeta(
                        Optional.empty(),
                        Optional.of(parsed.structure()),
                        Optional.empty(),
                        parsed.preview(),
                        Optional.empty(),
                        Optional.empty());
        this.blobId = blobId;
        row = Optional.empty();
        size = message.length;
        meta = () -> known;
        octets = it -> new ByteArrayInputStream(message, (int) it.offset(), (int) it.length());
    }

    Optional<EmailRow> row() {
        return row;
    }

    long messageSize() {
        return size;
    }

    BodyPart structure() {
        return meta.get().structure().orElseThrow();
    }

    String preview() {
        return meta.get().preview();
    }

    InputStream open(Span span) {
        return octets.apply(span);
    }

    private byte[] read(Span span) {
        return Blobs.read(open(span), (int) span.length());
    }

    BodyLists lists() {
        if (lists == null) {
            lists = BodyLists.of(structure());
        }
        return lists;
    }

    String blobId() {
        return blobId;
    }

    /** Counts the parts that are no multiparts from 1. */
    Optional<String> partId(BodyPart part) {
        if (partIds.isEmpty()) {
            int number = 0;
            for (BodyPart it : BodyLists.leaves(structure())) {
                partIds.put(it.header(), String.valueOf(++number));
            }
        }
        return part instanceof BodyPart.Multipart
                ? Optional.empty()
                : Optional.ofNullable(partIds.get(part.header()));
    }

    List<WrittenField> header(BodyPart part, RequestRooms.Room room) {
        return headers.computeIfAbsent(
                part.header(),
                span -> {
                    long length = Math.min(span.length(), MimeLimits.HEADER_OCTETS_MAX);
                    room.take(length);
                    return WrittenField.allOf(
                            meta.get()
                                    .header()
                                    .filter(_ -> span.equals(structure().header()))
                                    .map(Octets::shared)
                                    .orElseGet(() -> read(new Span(span.offset(), length))));
                });
    }

    InputStream decoded(BodyPart part) {
        return EmailContents.encoding(part).decode(open(part.body()));
    }

    /** The octets that a download of the part has. */
    long size(BodyPart part) {
        if (part instanceof BodyPart.Multipart) {
            return 0;
        }
        return EmailContents.encoding(part) == TransferEncoding.IDENTITY
                ? part.body().length()
                : sizes.computeIfAbsent(
                        part.body(), _ -> computed(part).orElseGet(() -> counted(part)));
    }

    private Optional<Long> computed(BodyPart part) {
        if (!(part instanceof BodyPart.Leaf leaf)
                || EmailContents.encoding(part) != TransferEncoding.BASE64
                || part.body().length() <= COUNTED) {
            return Optional.empty();
        }
        long characters = part.body().length() - 2 * leaf.lines();
        Matcher end =
                BASE64_END.matcher(
                        RawText.of(read(new Span(part.body().end() - 128, 128))).octets());
        return characters % 4 == 0 && end.find()
                ? Optional.of(characters / 4 * 3 - end.group(1).length())
                : Optional.empty();
    }

    private long counted(BodyPart part) {
        try (InputStream octets = decoded(part)) {
            return octets.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
