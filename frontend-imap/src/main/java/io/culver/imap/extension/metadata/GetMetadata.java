package io.culver.imap.extension.metadata;

import io.culver.imap.base.ListPattern;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.AnnotationName;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import java.util.Map;
import java.util.Optional;

/** GETMETADATA: returns annotations of a mailbox, or of the account. RFC 5464 §4.2 */
final class GetMetadata implements Command.Authenticated<GetMetadata.Request> {

    record Request(Optional<MailboxName> mailbox, Options options, MetadataEntries entries) {
        Optional<ListPattern> pattern() {
            return mailbox.map(MailboxName::value)
                    .filter(it -> it.contains("*") || it.contains("%"))
                    .map(ListPattern::new);
        }
    }

    /**
     * {@code getmetadata-options}
     *
     * @param maxSize the size up to which values are returned. RFC 5464 §4.2.1
     * @param depth how many levels below the requested entries are included. RFC 5464 §4.2.2
     */
    record Options(long maxSize, int depth) {
        static final Options NONE = new Options(Long.MAX_VALUE, 0);
    }

    @Override
    public Signature signature() {
        return Signature.of("GETMETADATA");
    }

    /**
     * {@code getmetadata = "GETMETADATA" [SP getmetadata-options] SP mailbox SP entries} RFC 5464
     * §5. The options may also follow the mailbox, as in that RFC's examples, which clients copy.
     */
    @Override
    public Request parse(ArgumentReader in) {
        in.space();
        Options options = Options.NONE;
        if (in.isNext('(')) {
            options = options(in);
            in.space();
        }
        Optional<MailboxName> mailbox = in.mailboxOrNone();
        in.space();
        if (in.isKeywordNext("(MAXSIZE") || in.isKeywordNext("(DEPTH")) {
            options = options(in);
            in.space();
        }
        return new Request(mailbox, options, MetadataEntries.read(in));
    }

    /** {@code "(" getmetadata-option *(SP getmetadata-option) ")"} */
    private static Options options(ArgumentReader in) {
        long maxSize = Options.NONE.maxSize();
        int depth = Options.NONE.depth();
        in.open();
        do {
            if (in.acceptKeyword("MAXSIZE")) {
                maxSize = in.space().number();
            } else if (in.acceptKeyword("DEPTH")) {
                depth = depth(in.space());
            } else {
                throw in.error("MAXSIZE or DEPTH");
            }
        } while (in.accept(' '));
        in.close();
        return new Options(maxSize, depth);
    }

    /** {@code "0" / "1" / "infinity"} */
    private static int depth(ArgumentReader in) {
        if (in.acceptKeyword("INFINITY")) {
            return Integer.MAX_VALUE;
        }
        if (in.accept('0')) {
            return 0;
        }
        if (in.accept('1')) {
            return 1;
        }
        throw in.error("0, 1 or infinity");
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        long longest;
        try {
            longest = send(request.mailbox(), request, state, out);
        } catch (MailException failure) {
            if (failure.error() != MailError.NO_SUCH_MAILBOX || request.pattern().isEmpty()) {
                throw failure;
            }
            longest = sendMatching(request.pattern().get(), request, state, out);
        }
        return reply(longest, request.options().maxSize());
    }

    /** Not in RFC 5464, but Dovecot and Cyrus take a pattern, and SnappyMail relies on that. */
    private static long sendMatching(
            ListPattern pattern, Request request, State.LoggedIn state, Responder out) {
        long longest = 0;
        for (ListedMailbox it :
                state.account().mailboxes(root -> pattern.mayConcern(root.value()))) {
            try {
                if (it.id().isPresent() && pattern.matches(it.name().value(), '/')) {
                    longest = Math.max(longest, send(Optional.of(it.name()), request, state, out));
                }
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.NO_SUCH_MAILBOX, MailError.PERMISSION_DENIED);
            }
        }
        return longest;
    }

    /** Returns the size of the longest value, also if that was not sent. */
    private static long send(
            Optional<MailboxName> mailbox, Request request, State.LoggedIn state, Responder out) {
        Map<AnnotationName, Octets> annotations = state.account().metadata(mailbox);
        int depth = request.options().depth();
        long maxSize = request.options().maxSize();
        Map<AnnotationName, Optional<Octets>> found =
                depth == 0
                        ? request.entries().valuesIn(annotations)
                        : request.entries().below(annotations, depth);
        long longest = longest(found);
        found.values().removeIf(it -> it.filter(value -> value.size() > maxSize).isPresent());
        if (!found.isEmpty()) {
            out.send(new MetadataResponse(mailbox, found));
        }
        return longest;
    }

    private static Reply reply(long longest, long maxSize) {
        return longest > maxSize
                ? Reply.ok(
                        code -> code.atom("METADATA LONGENTRIES ").number(longest),
                        "Some values exceed MAXSIZE")
                : Reply.ok("GETMETADATA completed");
    }

    private static long longest(Map<AnnotationName, Optional<Octets>> found) {
        return found.values().stream()
                .flatMap(Optional::stream)
                .mapToLong(Octets::size)
                .max()
                .orElse(0);
    }
}
