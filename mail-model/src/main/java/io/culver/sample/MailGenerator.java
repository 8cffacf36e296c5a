package io.culver.sample;

import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.sample.MailThreads.ThreadedMessage;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Generates mail like that in real mailboxes: all MIME structures, many languages, replies to
 * earlier messages, dates over ten years, and about 6 KB for each message. The same random numbers
 * give the same octets. Not thread-safe.
 */
public final class MailGenerator {
    private static final List<ZoneOffset> ZONES =
            List.of(
                    ZoneOffset.UTC,
                    ZoneOffset.ofHours(1),
                    ZoneOffset.ofHours(2),
                    ZoneOffset.ofHours(-5),
                    ZoneOffset.ofHours(-8),
                    ZoneOffset.ofHours(9),
                    ZoneOffset.ofHoursMinutes(5, 30));
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.ROOT);
    private static final int LONG_HEADER_RECIPIENTS = 60;
    private static final Set<MailShape> SCRIPT_OF_SENDER =
            EnumSet.of(MailShape.ENCODED_WORDS, MailShape.EIGHT_BIT, MailShape.RAW_UTF8_HEADER);

    private final RandomChoices random;
    private final Prose prose;
    private final Bodies bodies;
    private final MailThreads threads;

    public MailGenerator(RandomGenerator random) {
        this.random = new RandomChoices(random);
        this.prose = new Prose(this.random);
        this.bodies = new Bodies(this.random, prose, () -> next(MailShape.PLAIN).octets());
        this.threads = new MailThreads(this.random, prose);
    }

    /** Generates a message of any shape, by {@link MailShape#perThousand}. */
    public GeneratedMail next() {
        int draw = random.between(0, 999);
        for (MailShape shape : MailShape.values()) {
            draw -= shape.perThousand();
            if (draw < 0) {
                return next(shape);
            }
        }
        return next(MailShape.PLAIN);
    }

    /** Generates a message as providers get them today: signed, and of about 89 KB on average. */
    public GeneratedMail nextOfToday() {
        var today = new TodaysMail(random, prose);
        MailShape shape = today.shape();
        Person from = Person.any(random);
        ThreadedMessage threaded = threads.next(messageId(from), Script.ENGLISH);
        Header header = today.sign(header(shape, from, threaded, ZoneOffset.UTC), from.domain());
        return new GeneratedMail(
                shape,
                message(header, today.body(shape)),
                new InternalDate(threaded.sent(), ZoneOffset.UTC),
                flags());
    }

    /** Generates a message of this shape. */
    public GeneratedMail next(MailShape shape) {
        Person from =
                shape == MailShape.ENCODED_WORDS ? Person.foreign(random) : Person.any(random);
        Script script = script(shape, from);
        ThreadedMessage threaded = threads.next(messageId(from), script);
        Part body = bodies.of(shape, script);
        ZoneOffset zone = random.oneOf(ZONES);
        byte[] octets =
                shape == MailShape.ONE_FIELD
                        ? oneField(threaded, body)
                        : message(header(shape, from, threaded, zone), body);
        Duration onTheWay = Duration.ofSeconds(random.between(1, 90));
        var received = new InternalDate(threaded.sent().plus(onTheWay), zone);
        return new GeneratedMail(shape, octets, received, flags());
    }

    /**
     * Generates a message of exactly {@code size} while it is read, without holding it in memory.
     *
     * @throws IllegalArgumentException if the size is less than 1 KiB, or has no room for the
     *     header
     */
    public InputStream large(DataSize size) {
        ThreadedMessage threaded = threads.next(messageId(Person.any(random)), Script.ENGLISH);
        Header header =
                header(MailShape.PLAIN, Person.any(random), threaded, ZoneOffset.UTC)
                        .add("Content-Type", "text/plain; charset=us-ascii");
        byte[] start = message(header, new Part(new Header(), new byte[0]));
        return new LargeMessage(start, size, random.generator().nextLong());
    }

    private Script script(MailShape shape, Person from) {
        return SCRIPT_OF_SENDER.contains(shape) ? from.script() : random.usualScript();
    }

    private String messageId(Person from) {
        return "<" + random.hex(20) + "@" + from.domain() + ">";
    }

    private static byte[] message(Header header, Part body) {
        var octets = new ByteArrayOutputStream();
        octets.writeBytes(header.octets());
        octets.writeBytes(body.octets());
        return octets.toByteArray();
    }

    private static byte[] oneField(ThreadedMessage threaded, Part body) {
        var octets = new ByteArrayOutputStream();
        octets.writeBytes(
                new Header()
                        .add("Subject", encoded(threaded.subject(), StandardCharsets.UTF_8, true))
                        .octets());
        octets.writeBytes(Part.ascii("\r\n"));
        octets.writeBytes(body.body());
        return octets.toByteArray();
    }

    private Header header(MailShape shape, Person from, ThreadedMessage threaded, ZoneOffset zone) {
        boolean raw = shape == MailShape.RAW_UTF8_HEADER;
        String date = DATE.format(threaded.sent().atOffset(zone));
        var header =
                new Header()
                        .add("Return-Path", "<" + from.address() + ">")
                        .add("Received", received(from, date))
                        .add("Date", date)
                        .add("From", raw ? from.rawMailbox() : from.mailbox(random))
                        .add("To", recipients(shape))
                        .add("Subject", raw ? threaded.subject() : subject(threaded))
                        .add("Message-ID", threaded.messageId());
        if (random.inHundred(25)) {
            header.add("Cc", Person.any(random).mailbox(random));
        }
        if (threaded.isReply()) {
            header.add("In-Reply-To", threaded.references().getLast());
            header.add("References", String.join(" ", threaded.references()));
        }
        if (random.inHundred(20)) {
            header.add("List-Id", "Team list <team.lists.example.org>");
        }
        return header.add("MIME-Version", "1.0");
    }

    private String received(Person from, String date) {
        return "from mx."
                + from.domain()
                + " (mx."
                + from.domain()
                + " [192.0.2."
                + random.between(1, 254)
                + "]) by mail.example.org with ESMTPS id "
                + random.hex(10)
                + "; "
                + date;
    }

    private String recipients(MailShape shape) {
        int count = shape == MailShape.LONG_HEADER ? LONG_HEADER_RECIPIENTS : random.between(1, 3);
        List<String> mailboxes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            mailboxes.add(Person.any(random).mailbox(random));
        }
        return String.join(", ", mailboxes);
    }

    private String subject(ThreadedMessage threaded) {
        Charset charset =
                random.inHundred(70) ? StandardCharsets.UTF_8 : threaded.script().legacyCharset();
        return encoded(threaded.subject(), charset, random.inHundred(50));
    }

    /** Uses encoded words only for text that is not ASCII. RFC 2047 */
    private static String encoded(String text, Charset charset, boolean base64) {
        boolean isAscii = StandardCharsets.US_ASCII.newEncoder().canEncode(text);
        return isAscii ? text : Encodings.encodedWords(text, charset, base64);
    }

    private Flags flags() {
        List<Flag> flags = new ArrayList<>();
        if (random.inHundred(75)) {
            flags.add(Flag.SEEN);
            if (random.inHundred(20)) {
                flags.add(Flag.ANSWERED);
            }
        }
        if (random.inHundred(6)) {
            flags.add(Flag.FLAGGED);
        }
        if (random.inHundred(1)) {
            flags.add(Flag.DRAFT);
        }
        if (random.inHundred(4)) {
            flags.add(Flag.of(random.oneOf("$Forwarded", "$Important", "work", "Receipts")));
        }
        return Flags.copyOf(flags);
    }
}
