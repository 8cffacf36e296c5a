package io.culver.imap.base.fetch;

import static io.culver.imap.protocol.Signature.Trait.HOLDS_EXPUNGES;
import static io.culver.imap.protocol.Signature.Trait.MESSAGE_SET;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Distinct;
import io.culver.imap.protocol.FetchArguments;
import io.culver.imap.protocol.FetchItem;
import io.culver.imap.protocol.FetchModifier;
import io.culver.imap.protocol.FlagsChanged;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.UnsolicitedFetch;
import io.culver.imap.store.AfterStore;
import io.culver.imap.store.OpenMailbox;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import io.culver.model.StoreResult;
import io.culver.model.UidSet;
import io.culver.runtime.memory.HeapShare;
import io.culver.runtime.schedule.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** FETCH and UID FETCH. RFC 9051 §6.4.5 */
public final class Fetch implements Command.Selected<Fetch.Request>, UnsolicitedFetch {

    private static final List<FetchItem.Attribute> FAST =
            List.of(FetchItems.FLAGS, FetchItems.INTERNALDATE, FetchItems.SIZE);
    private static final List<FetchItem.Attribute> ALL =
            List.of(
                    FetchItems.FLAGS,
                    FetchItems.INTERNALDATE,
                    FetchItems.SIZE,
                    EnvelopeItem.ATTRIBUTE);
    private static final List<FetchItem.Attribute> FULL =
            List.of(
                    FetchItems.FLAGS,
                    FetchItems.INTERNALDATE,
                    FetchItems.SIZE,
                    EnvelopeItem.ATTRIBUTE,
                    BodyStructure.BODY);

    /** Part of all unsolicited FETCH responses to a client that uses CONDSTORE. RFC 7162 §3.2.4 */
    private static final FetchItem.RowAttribute MODSEQ =
            (message, out) -> FlagsChanged.writeModSeq(message.modSeq(), out);

    private final Grammar grammar;
    private final FetchCache cache = new FetchCache(HeapShare.FETCH_CACHE.size());

    /**
     * @param grammar defines the items and modifiers
     */
    public Fetch(Grammar grammar) {
        this.grammar = grammar;
    }

    record Request(FetchArguments arguments, List<FetchModifier.Request> modifiers) {
        Request {
            modifiers = List.copyOf(modifiers);
        }
    }

    @Override
    public Signature signature() {
        return Signature.of("FETCH", MESSAGE_SET, HOLDS_EXPUNGES);
    }

    /**
     * {@code fetch = "FETCH" SP sequence-set SP ("ALL" / "FULL" / "FAST" / fetch-att / "("
     * fetch-att *(SP fetch-att) ")") [SP "(" fetch-modifier *(SP fetch-modifier) ")"]} RFC 9051 §9,
     * RFC 4466 §3
     */
    @Override
    public Request parse(ArgumentReader in) {
        var messages = in.space().messageSet();
        in.space();
        List<FetchItem.Attribute> attributes = in.isNext('(') ? parseAttributes(in) : single(in);
        if (in.isUid()) {
            attributes = withUid(attributes);
        }
        var arguments = new FetchArguments(messages, in.isUid(), attributes, Optional.empty());
        return in.accept(' ') ? modified(arguments, in) : new Request(arguments, List.of());
    }

    @Override
    public List<FetchItem.Attribute> parseAttributes(ArgumentReader in) {
        List<FetchItem.Attribute> attributes = in.list(() -> attribute(in));
        if (attributes.isEmpty()) {
            throw in.error("item to fetch");
        }
        return attributes;
    }

    /** Puts the UID first, because some clients expect it before the octets. RFC 9051 §6.4.9 */
    private static List<FetchItem.Attribute> withUid(List<FetchItem.Attribute> attributes) {
        List<FetchItem.Attribute> all = new ArrayList<>(1 + attributes.size());
        all.add(attributes.contains(FetchItems.UID) ? FetchItems.UID : FetchItems.IMPLICIT_UID);
        all.addAll(attributes);
        return all;
    }

    private Request modified(FetchArguments plain, ArgumentReader in) {
        List<FetchModifier.Request> modifiers =
                grammar.fetchModifiers().readEach(in, "fetch modifier", FetchModifier::parse);
        FetchArguments arguments = plain;
        for (FetchModifier.Request each : modifiers) {
            arguments = each.applyTo(arguments);
        }
        return new Request(arguments, modifiers);
    }

    /** An item without a list, or a macro, which cannot be in a list. RFC 9051 §6.4.5 */
    private List<FetchItem.Attribute> single(ArgumentReader in) {
        if (in.acceptKeyword("ALL")) {
            return ALL;
        }
        if (in.acceptKeyword("FAST")) {
            return FAST;
        }
        return in.acceptKeyword("FULL") ? FULL : List.of(attribute(in));
    }

    /**
     * Reads letters, digits and dots instead of an atom, which could include a section's bracket.
     */
    private FetchItem.Attribute attribute(ArgumentReader in) {
        return in.take(Fetch::isInName, "item to fetch", grammar.fetchItems().byName())
                .orElseThrow(() -> in.error("item to fetch"))
                .parse(in);
    }

    private static boolean isInName(int c) {
        return c == '.' || Character.isLetterOrDigit(c);
    }

    @Override
    public Reply run(Request request, State.Selected selected, Responder out) {
        FetchArguments arguments = request.arguments();
        Session session = selected.session();
        request.modifiers().forEach(each -> each.check(arguments, session));
        MailboxView view = selected.view();
        // With the gaps between its messages, a range stays one range in calls to the store.
        UidSet uids = view.resolve(arguments.messages());
        for (FetchModifier.Request each : request.modifiers()) {
            uids = each.choose(uids, view);
        }
        uids = session.messageLimit().truncate(uids, view, out);
        if (arguments.attributes().stream().anyMatch(FetchItem.Attribute::showsModSeq)) {
            session.enableModSeqs(out);
        }
        request.modifiers().forEach(each -> each.begin(arguments, selected, out));
        UidSet chosen = uids;
        return view.count(uids) == 0
                ? Reply.ok("FETCH completed")
                : Effort.read(Effort.UNLIMITED, () -> fetch(arguments, chosen, selected, out));
    }

    private Reply fetch(
            FetchArguments arguments, UidSet uids, State.Selected selected, Responder out) {
        Optional<ModSeq> since = arguments.changedSince();
        boolean setsSeen =
                !selected.isReadOnly()
                        && selected.mailbox().rights().contains(Right.SEEN)
                        && arguments.attributes().stream().anyMatch(FetchItem.Attribute::setsSeen);
        var responses = new FetchResponses(arguments.attributes(), selected, cache, out);
        var rest = new FromFirstUnseen(responses::write);
        responses.read(since.orElse(ModSeq.ZERO), uids, setsSeen ? rest : responses::write);
        UidSet unsent = rest.uids();
        if (!unsent.isEmpty()) {
            Optional<OpenMailbox.Stored> stored = markSeen(selected, unsent);
            stored.ifPresent(it -> responses.announceSeen(it.result().changed()));
            stored.flatMap(OpenMailbox.Stored::rows)
                    .ifPresentOrElse(
                            responses::write,
                            () -> selected.mailbox().rows(unsent, responses::write));
        }
        responses
                .failure()
                .ifPresent(failure -> {
                    throw failure;
                });
        if (responses.hasUnknownEncoding()) {
            return Reply.no(Code.UNKNOWN_CTE, "Unknown transfer encoding");
        }
        return since.isEmpty() && responses.found() < selected.view().count(uids)
                ? Reply.ok(Code.EXPUNGEISSUED, "Some of the requested messages no longer exist")
                : Reply.ok("FETCH completed");
    }

    @Override
    public void send(
            List<FetchItem.Attribute> attributes,
            UidSet uids,
            State.Selected selected,
            Responder out) {
        List<FetchItem.Attribute> all = new ArrayList<>(attributes);
        if (!all.contains(FetchItems.UID)) {
            all.addFirst(FetchItems.IMPLICIT_UID); // RFC 9051 §7.5.2
        }
        if (selected.session().responseOptions().showsModSeqs()
                && all.stream().noneMatch(FetchItem.Attribute::showsModSeq)) {
            all.add(MODSEQ);
        }
        var responses = new FetchResponses(Distinct.of(all), selected, cache, out);
        selected.mailbox().rows(uids, responses::write);
    }

    /**
     * Sets \Seen on all messages in one change, before their octets are sent. Their rows and the
     * mailbox's changes come with the result, which saves two calls. RFC 9051 §6.4.5
     *
     * <p>A damaged account rejects changes, and so do all on a full disk, and mailboxes with too
     * many users who have seen other messages. The user may just have lost the right. The messages
     * are sent all the same, and stay unseen.
     */
    private static Optional<OpenMailbox.Stored> markSeen(State.Selected selected, UidSet uids) {
        var change = new FlagChange.Add(Flags.of(Flag.SEEN));
        var next = new AfterStore(AfterStore.Rows.ALL, selected.announcesAfter(), false);
        OpenMailbox.Stored stored;
        try {
            stored = selected.mailbox().store(uids, change, Optional.empty(), next);
        } catch (MailException refusal) {
            refusal.rethrowUnless(
                    MailError.CORRUPTION,
                    MailError.LIMIT,
                    MailError.PERMISSION_DENIED,
                    MailError.UNAVAILABLE);
            return Optional.empty();
        }
        StoreResult result = stored.result();
        if (!result.changed().isEmpty()) { // the responses contain the flags
            selected.view().sync().sentFlags(result.changed(), result.modSeq());
        }
        return Optional.of(stored);
    }
}
