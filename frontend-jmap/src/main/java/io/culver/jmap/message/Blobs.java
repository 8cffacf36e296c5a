package io.culver.jmap.message;

import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.OctetWriter;
import io.culver.imap.store.UserServices;
import io.culver.mime.BodyLists;
import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.mime.TransferEncoding;
import io.culver.model.BodyPart;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Span;
import io.culver.model.email.EmailRow;
import io.culver.model.email.Piecewise;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the blobs that one request names: messages, uploads, and their parts. A user's uploads are
 * in each of their accounts. RFC 8620 §6
 */
public final class Blobs {
    /** Each further number is a part of the attached message before it. */
    private static final Pattern ID =
            Pattern.compile("(?:B([1-9][0-9]{0,17})|U([0-9a-f]{64}))((?:-[1-9][0-9]{0,5}){0,8})");

    private static final int PIECE = 64 << 10;
    private final UserServices user;
    private long left;

    /** Reads at most this many octets in all, and then fails with {@code TOO_BIG}. */
    public Blobs(UserServices user, long most) {
        this.user = user;
        left = most;
    }

    public static String idOf(EmailId email) {
        return "B" + email.value();
    }

    public static String idOfScript(String text) {
        return "S" + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<byte[]> script(String id) {
        return user.scripts().texts().values().stream()
                .filter(it -> idOfScript(it).equals(id))
                .findAny()
                .map(it -> it.getBytes(StandardCharsets.UTF_8));
    }

    /** Stores a blob, and returns its id. */
    public String upload(OctetWriter blob) {
        return "U" + user.upload(blob);
    }

    /** The blob can be opened any number of times. */
    public Optional<Supplier<InputStream>> find(AccountEmails account, String id) {
        return locate(account, id, false).map(it -> it::open);
    }

    /** As {@link #find}, also for the parts of a draft's earlier versions. */
    public Optional<Supplier<InputStream>> toAttach(AccountEmails account, String id) {
        return locate(account, id, true).map(it -> it::open);
    }

    public Optional<BlobOctets> toDownload(AccountEmails account, String id) {
        return locate(account, id, false);
    }

    private Optional<BlobOctets> locate(AccountEmails account, String id, boolean isAttached) {
        if (id.startsWith("S")) {
            return script(id).map(it -> () -> counted(new ByteArrayInputStream(it)));
        }
        Matcher name = ID.matcher(id);
        if (!name.matches()) {
            return Optional.empty();
        }
        Deque<Integer> parts =
                Stream.of(name.group(3).split("-", -1))
                        .skip(1)
                        .map(Integer::valueOf)
                        .collect(Collectors.toCollection(ArrayDeque::new));
        Optional<BlobOctets> blob;
        if (name.group(1) == null) {
            blob = uploaded(name.group(2));
        } else {
            // The structure of a stored email is known, so its part is found without parsing.
            var email = new EmailId(Long.parseLong(name.group(1)));
            blob = stored(account, email, Optional.ofNullable(parts.poll()), isAttached);
        }
        for (int number : parts) {
            blob = blob.flatMap(message -> partOf(message, number));
        }
        return blob;
    }

    /** Reads the message once to find the part, and again whenever the part is opened. */
    private static Optional<BlobOctets> partOf(BlobOctets message, int number) {
        BodyPart structure = parse(message.open()).structure();
        return leaf(structure, number).map(part -> () -> decoded(message.open(), part));
    }

    private static InputStream decoded(InputStream message, BodyPart part) {
        return EmailContents.encoding(part).decode(cut(message, part.body()));
    }

    private Optional<BlobOctets> uploaded(String key) {
        try {
            var _ = read(counted(user.openUpload(key)), 1);
            return Optional.of(() -> counted(user.openUpload(key)));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_MESSAGE);
            return Optional.empty();
        }
    }

    /** Requests the email first, as the contents of expunged mail can still be read. */
    private Optional<BlobOctets> stored(
            AccountEmails account, EmailId id, Optional<Integer> part, boolean isAttached) {
        List<EmailRow> found = new ArrayList<>();
        if (isAttached && part.isPresent()) {
            account.toAttach(id, found::add);
        } else {
            account.emails(List.of(id), found::add);
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        EmailRow email = found.getFirst();
        Function<Span, InputStream> message =
                span -> counted(new EmailContents(account, found).open(email, span));
        if (part.isEmpty()) {
            return Optional.of(new BlobOctets.Stored(message, new Span(0, email.size())));
        }
        try {
            BodyPart structure = new EmailContents(account, found).structure(email);
            return leaf(structure, part.get()).map(it -> storedPart(message, it));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_MESSAGE);
            return Optional.empty();
        }
    }

    private static BlobOctets storedPart(Function<Span, InputStream> message, BodyPart part) {
        TransferEncoding encoding = EmailContents.encoding(part);
        return encoding == TransferEncoding.IDENTITY
                ? new BlobOctets.Stored(message, part.body())
                : () -> encoding.decode(message.apply(part.body()));
    }

    private static Optional<BodyPart> leaf(BodyPart message, int number) {
        return BodyLists.leaves(message).stream().skip(number - 1L).findFirst();
    }

    private InputStream counted(InputStream octets) {
        return new Piecewise(_ -> {
            byte[] piece = read(octets, PIECE);
            left -= piece.length;
            if (left < 0) {
                throw new MailException(
                        MailError.TOO_BIG, "The request has read too much of blobs: split it");
            }
            return piece;
        });
    }

    static InputStream cut(InputStream message, Span span) {
        try {
            message.skipNBytes(span.offset());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Piecewise.of(span, PIECE, it -> read(message, (int) it.length()));
    }

    static ParsedMessage parse(InputStream message) {
        var reader = new MessageReader();
        for (byte[] piece = read(message, PIECE); piece.length > 0; piece = read(message, PIECE)) {
            reader.accept(piece, 0, piece.length);
        }
        return reader.finish();
    }

    public static byte[] read(InputStream octets, int most) {
        try {
            return octets.readNBytes(most);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
