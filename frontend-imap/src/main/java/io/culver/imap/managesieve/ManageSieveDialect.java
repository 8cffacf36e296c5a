package io.culver.imap.managesieve;

import io.culver.imap.protocol.CapabilityList;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Dialect;
import io.culver.imap.protocol.ResponseCode;
import io.culver.imap.protocol.Status;
import io.culver.imap.protocol.Untagged;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.ImapSyntaxException;
import io.culver.imap.wire.ResponseWriter;
import io.culver.imap.wire.Sensitivity;
import java.util.Optional;

/** Commands have no tags, and texts are strings. RFC 5804 §4 */
final class ManageSieveDialect implements Dialect {
    private final Capabilities capabilities;

    ManageSieveDialect(Capabilities capabilities) {
        this.capabilities = capabilities;
    }

    @Override
    public String protocol() {
        return "ManageSieve";
    }

    /** Errors in a script quote it, and NOOP repeats its argument. */
    @Override
    public Sensitivity sensitivity(String response, String command) {
        if (response.equals('"' + LITERAL_PROMPT + '"') || response.startsWith("BYE ")) {
            return Sensitivity.HARMLESS;
        }
        boolean isOk = response.startsWith("OK ");
        boolean isStatus = isOk || response.startsWith("NO ");
        return switch (command) {
            case "CAPABILITY", "LISTSCRIPTS", "STARTTLS" -> Sensitivity.HARMLESS;
            case "CHECKSCRIPT", "PUTSCRIPT" -> isOk ? Sensitivity.HARMLESS : Sensitivity.TEXT;
            case "GETSCRIPT" -> isStatus ? Sensitivity.HARMLESS : Sensitivity.TEXT;
            case "NOOP" -> response.startsWith("OK (") ? Sensitivity.TEXT : Sensitivity.HARMLESS;
            default -> isStatus ? Sensitivity.HARMLESS : Sensitivity.SECRET;
        };
    }

    @Override
    public String tag(ArgumentReader in) {
        return "";
    }

    @Override
    public ArgumentReader afterTag(ArgumentReader in) {
        return in;
    }

    /** A malformed response cancels the exchange. RFC 5804 §2.1 */
    @Override
    public String continuation(Frame line) {
        try {
            var in = new ArgumentReader(line, true);
            String text = in.string();
            in.end();
            return text;
        } catch (ImapSyntaxException malformed) {
            return "*";
        }
    }

    /** A greeting, which has the capabilities as its code, begins with them. */
    @Override
    public void write(Untagged response, ResponseWriter out) {
        switch (response) {
            case CapabilityList list -> capabilities.write(list, out);
            case Status greeting
                    when greeting.code().orElse(null) instanceof CapabilityList list -> {
                capabilities.write(list, out);
                write("", greeting, out);
            }
            case Status status -> write("", status, out);
            default -> {
                response.writeTo(out);
                out.crlf();
            }
        }
    }

    /** {@code ("OK" / "NO" / "BYE") [SP "(" resp-code ")"] [SP string] CRLF} */
    @Override
    public void write(String tag, Status status, ResponseWriter out) {
        out.atom(
                switch (status.kind()) {
                    case OK -> "OK";
                    case NO, BAD -> "NO";
                    case BYE -> "BYE";
                });
        status.code()
                .flatMap(ManageSieveDialect::translated)
                .ifPresent(code -> {
                    out.space().atom("(");
                    code.writeTo(out);
                    out.atom(")");
                });
        out.space().string(status.text()).crlf();
    }

    /** Most codes of IMAP have no counterpart. */
    private static Optional<ResponseCode> translated(ResponseCode code) {
        if (code instanceof ScriptCode || code instanceof ScriptCode.Tag) {
            return Optional.of(code);
        }
        return code == Code.UNAVAILABLE
                ? Optional.of(ScriptCode.TRY_LATER)
                : code == Code.PRIVACYREQUIRED
                        ? Optional.of(ScriptCode.ENCRYPT_NEEDED)
                        : Optional.empty();
    }

    @Override
    public void writeContinuation(String text, ResponseWriter out) {
        out.string(text).crlf();
    }

    /** Net_Sieve and sieve-connect read the names of scripts only as quoted strings. RFC 5804 §4 */
    @Override
    public boolean isUtf8() {
        return true;
    }

    @Override
    public boolean greetsAfterTls() {
        return true;
    }
}
