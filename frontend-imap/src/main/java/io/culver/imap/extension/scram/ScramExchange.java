package io.culver.imap.extension.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.Gs2Header;
import io.culver.imap.protocol.RefusedClaim;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.login.ScramChallenge;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The messages of SCRAM: two from the client, each with a response. RFC 5802 §5, §7 */
final class ScramExchange implements Exchange {

    /** {@code client-first-message-bare = username "," nonce ["," extensions]} */
    private static final Pattern FIRST = Pattern.compile("n=([^,\0]+),r=([!-+\\--~]+)(?:,[^\0]*)?");

    /** {@code client-final-message = channel-binding "," nonce ["," extensions] "," proof} */
    private static final Pattern FINAL =
            Pattern.compile("(c=([^,]+),r=([^,]+)(?:,[^\0]*)?),p=([A-Za-z0-9+/]+=*)");

    private static final String MALFORMED = "Malformed SCRAM message";
    private static final String WRONG_CHANNEL = "Wrong channel binding";

    private final Function<LoginName, ScramChallenge> challenges;
    private final Function<Gs2Header, Optional<Octets>> binding;
    private Optional<Begun> begun = Optional.empty();

    /**
     * @param channel what {@code c=} must be in the client's last message
     * @param nonce the client's nonce, followed by {@code serverNonce}
     * @param messages the first message of each side
     */
    private record Begun(
            LoginName user,
            String actingFor,
            String channel,
            String nonce,
            String serverNonce,
            String messages) {}

    /**
     * @param binding returns the data that binds the exchange to its TLS session, or empty if the
     *     client's header is not acceptable
     */
    ScramExchange(
            Function<LoginName, ScramChallenge> challenges,
            Function<Gs2Header, Optional<Octets>> binding) {
        this.challenges = challenges;
        this.binding = binding;
    }

    @Override
    public Step respond(byte[] response) {
        String message = new String(response, UTF_8);
        return begun.map(first -> end(first, message)).orElseGet(() -> begin(message));
    }

    private Step begin(String message) {
        Optional<Gs2Header> header = Gs2Header.of(message);
        String text = header.map(Gs2Header::text).orElse("");
        Matcher first = FIRST.matcher(message.substring(text.length()));
        if (header.isEmpty() || !first.matches()) {
            return new RefusedClaim("", MALFORMED);
        }
        Optional<String> user = Gs2Header.decodeName(first.group(1));
        Optional<Octets> channel = binding.apply(header.get());
        if (user.isEmpty() || channel.isEmpty()) {
            return new RefusedClaim(user.orElse(""), WRONG_CHANNEL);
        }
        LoginName login;
        try {
            login = new LoginName(user.get());
        } catch (IllegalArgumentException invalid) {
            return new RefusedClaim(user.get(), "Unknown user");
        }
        ScramChallenge challenge = challenges.apply(login);
        String nonce = first.group(2) + challenge.nonce();
        String salt = base64(challenge.salt().toArray());
        String server = "r=" + nonce + ",s=" + salt + ",i=" + challenge.iterations();
        begun =
                Optional.of(
                        new Begun(
                                login,
                                header.get().actingFor(),
                                channel(text, channel.get()),
                                nonce,
                                challenge.nonce(),
                                first.group() + "," + server));
        return new Challenge(server);
    }

    /** {@code cbind-input = gs2-header [ cbind-data ]} */
    private static String channel(String header, Octets binding) {
        var input = new ByteArrayOutputStream();
        input.writeBytes(header.getBytes(UTF_8));
        input.writeBytes(binding.toArray());
        return base64(input.toByteArray());
    }

    private static String base64(byte[] octets) {
        return Base64.getEncoder().encodeToString(octets);
    }

    private static Step end(Begun first, String message) {
        Matcher last = FINAL.matcher(message);
        String user = first.user().value();
        if (!last.matches() || !last.group(3).equals(first.nonce())) {
            return new RefusedClaim(user, MALFORMED);
        }
        if (!last.group(2).equals(first.channel())) {
            return new RefusedClaim(user, WRONG_CHANNEL);
        }
        return new ScramClaim(
                first.actingFor(),
                first.user(),
                first.serverNonce(),
                first.messages() + "," + last.group(1),
                last.group(4));
    }
}
