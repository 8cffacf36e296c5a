package io.culver.jmap.message;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.OctetWriter;
import io.culver.imap.store.UserServices;
import io.culver.mime.BodyLists;
import io.culver.mime.DecodedPart;
import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.model.AccountId;
import io.culver.model.BodyPart;
import io.culver.model.Computing;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Optionals;
import io.culver.model.Span;
import io.culver.model.UncheckedIo;
import io.culver.model.email.EmailRow;
import io.culver.model.email.Piecewise;
import io.culver.runtime.memory.HeapShare;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the blobs that one request names: messages, uploads, and their parts. A user's uploads are
 * in each of their accounts. RFC 8620 §6
 */
public final class Blobs {
    /** Each further number is a part of the attached message before it. */
    private static final Pattern ID =
            Pattern.compile("(?:B([1-9][0-9]{0,17})|U([0-9a-f]{64}))((?:-[1-9][0-9]{0,5}){0,8})");

    private static final int PIECE = 16 << 10;

    /** What downloads have learnt of large parts, for further ranges of them. */
    private static final Cache<PartKey, DecodedPart> PARTS =
            Caffeine.newBuilder()
                    .maximumWeight(HeapShare.DECODED_PARTS.size().octets())
                    .weigher((PartKey _, DecodedPart part) -> part.weight())
                    .executor(Runnable::run)
                    .build();

    /** A blob never changes. The account has the id that the user sees. */
    private record PartKey(AccountId user, String account, String blob) {}

    /** Finds the part with this id, of which something may be known. */
    private interface Parts {
        Optional<DecodedPart> get(String id, Supplier<Optional<DecodedPart>> find);
    }

    private static final Parts NEW_PARTS = (_, find) -> find.get();
    private final UserServices user;

    /** Covers the large piece that was read last. It ends with the request's client. */
    private final Lease largePiece = TransferClient.current().leaseForSpeed();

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
        return locate(account, id, false, NEW_PARTS).map(it -> it::open);
    }

    /** As {@link #find}, also for the parts of a draft's earlier versions. */
    public Optional<Supplier<InputStream>> toAttach(AccountEmails account, String id) {
        return locate(account, id, true, NEW_PARTS).map(it -> it::open);
    }

    /**
     * As {@link #find}, for a caller that may be asked for further ranges.
     *
     * @param accountId that of the account in the user's session
     */
    public Optional<BlobOctets> toDownload(
            AccountId userId, String accountId, AccountEmails account, String id) {
        return locate(
                account,
                id,
                false,
                (part, find) -> cached(new PartKey(userId, accountId, part), find));
    }

    private static Optional<DecodedPart> cached(PartKey key, Supplier<Optional<DecodedPart>> find) {
        Optional<DecodedPart> part = Optional.ofNullable(PARTS.getIfPresent(key)).or(find);
        part.ifPresent(it -> PARTS.put(key, it));
        return part;
    }

    private Optional<BlobOctets> locate(
            AccountEmails account, String id, boolean isAttached, Parts known) {
        if (id.startsWith("S")) {
            return script(id).map(it -> () -> counted(new ByteArrayInputStream(it)));
        }
        Matcher name = ID.matcher(id);
        if (!name.matches()) {
            return Optional.empty();
        }
        List<Integer> numbers =
                Stream.of(name.group(3).split("-", -1)).skip(1).map(Integer::valueOf).toList();
        Optional<EmailRow> email =
                Optional.ofNullable(name.group(1))
                        .flatMap(it ->
                                email(
                                        account,
                                        new EmailId(Long.parseLong(it)),
                                        isAttached && !numbers.isEmpty()));
        Optional<BlobOctets> blob =
                name.group(1) == null
                        ? uploaded(name.group(2))
                        : email.map(it -> stored(account, it));
        String path = id.substring(0, name.start(3));
        for (int level = 0; level < numbers.size() && blob.isPresent(); level++) {
            BlobOctets message = blob.get();
            // The structure of a stored email is known, so its part is found without parsing.
            Supplier<Optional<BodyPart>> structure =
                    level == 0 && email.isPresent()
                            ? () -> structure(account, email.get())
                            : () -> Optional.of(parse(message.open()).structure());
            int number = numbers.get(level);
            path += "-" + number;
            blob =
                    known.get(path, () -> structure.get().flatMap(it -> part(it, number)))
                            .map(it -> new BlobOctets.Part(message, it));
        }
        return blob;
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
    private static Optional<EmailRow> email(AccountEmails account, EmailId id, boolean toAttach) {
        List<EmailRow> found = new ArrayList<>();
        if (toAttach) {
            account.toAttach(id, found::add);
        } else {
            account.emails(List.of(id), found::add);
        }
        return found.stream().findFirst();
    }

    private BlobOctets stored(AccountEmails account, EmailRow email) {
        var contents = new EmailContents(account, List.of(email));
        return new BlobOctets.Stored(
                span -> counted(contents.stream(email, span, largePiece)),
                new Span(0, email.size()));
    }

    private static Optional<BodyPart> structure(AccountEmails account, EmailRow email) {
        return Optionals.unless(
                MailError.NO_SUCH_MESSAGE,
                () -> new EmailContents(account, List.of(email)).structure(email));
    }

    private static Optional<DecodedPart> part(BodyPart message, int number) {
        return BodyLists.leaves(message).stream()
                .skip(number - 1L)
                .findFirst()
                .map(it -> new DecodedPart(EmailContents.encoding(it), it.body()));
    }

    private InputStream counted(InputStream octets) {
        return new Piecewise(_ -> {
            Computing.giveWay();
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
        UncheckedIo.run(() -> message.skipNBytes(span.offset()));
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
        return UncheckedIo.get(() -> octets.readNBytes(most));
    }
}
