package io.culver.jmap.compose;

import io.culver.imap.store.OctetWriter;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.WrongProperties;
import io.culver.jmap.message.HeaderName;
import io.culver.mime.MimeLimits;
import io.culver.model.PortableAddresses;
import io.culver.model.email.SetError;
import java.io.InputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Makes the message of a new email. RFC 8621 §4.6 */
public record Composer(
        Function<String, Optional<Supplier<InputStream>>> blobs,
        Instant now,
        RandomGenerator random) {
    private static final Set<String> OF_EMAIL = Set.of("mailboxIds", "keywords", "receivedAt");

    /** Fails with a {@link SetError}, also for what was noted as wrong before. */
    public OctetWriter compose(Given email, WrongProperties wrong) {
        var header = new NewHeader();
        email.properties()
                .filter(it ->
                        !it.json().isNull()
                                && !OF_EMAIL.contains(it.name())
                                && !NewBody.PROPERTIES.contains(it.name()))
                .forEach(it ->
                        wrong.check(
                                it.name(),
                                () -> {
                                    HeaderName name =
                                            HeaderName.parse(HeaderName.spelledOut(it.name()));
                                    if (name.field()
                                            .toLowerCase(Locale.ROOT)
                                            .startsWith("content-")) {
                                        throw it.invalid("given in a body part");
                                    }
                                    header.add(name, it);
                                }));
        NewPart root = new NewBody(email, wrong, blobs, this::unique).read();
        wrong.check("bodyStructure", () -> header.addAll(root.header()));
        wrong.refuse();
        if (!header.has("message-id")) {
            String from =
                    PortableAddresses.withAsciiDomain(email.json().at("/from/0/email").asString());
            header.add(
                    "Message-ID",
                    "<"
                            + unique()
                            + (from.matches(".*@[A-Za-z0-9.-]{1,253}")
                                    ? from.substring(from.lastIndexOf('@'))
                                    : "@culver.invalid")
                            + ">");
        }
        if (!header.has("date")) {
            header.addDate(now.atOffset(ZoneOffset.UTC));
        }
        if (!header.has("mime-version")) {
            header.add("MIME-Version", "1.0");
        }
        byte[] fields = header.octets();
        if (fields.length > MimeLimits.HEADER_OCTETS_MAX) {
            throw new SetError("tooLarge", "The header is too long");
        }
        return out -> {
            out.write(fields);
            root.body().writeTo(out);
        };
    }

    private String unique() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }
}
