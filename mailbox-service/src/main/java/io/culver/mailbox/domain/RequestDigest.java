package io.culver.mailbox.domain;

import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.QuotaSetting;
import io.culver.model.Sha256;
import io.culver.model.UidSet;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * A 32-bit digest of a request, to distinguish a retry from another request with the same operation
 * id. It excludes what each attempt of an APPEND draws anew: email ids and the time of arrival.
 */
public record RequestDigest(int value) {
    static RequestDigest of(Request request) {
        Text text = new Text();
        switch (request) {
            case Request.CreateMailbox it ->
                    text.add("create").add(it.name()).add(it.use().map(Enum::name).orElse(""));
            case Request.DeleteMailbox it -> text.add("delete").add(it.name());
            case Request.RenameMailbox it -> text.add("rename").add(it.from()).add(it.to());
            case Request.Subscribe it -> text.add("subscribe").add(it.name());
            case Request.Unsubscribe it -> text.add("unsubscribe").add(it.name());
            case Request.AppendMessages it -> {
                text.add("append").add(it.mailbox()).add(it.contentsDigest());
                it.messages().forEach(text::add);
            }
            case Request.ReplaceMessage it -> {
                text.add("replace").add(it.mailbox()).add(it.uid().value());
                text.add(it.target()).add(it.contentsDigest()).add(it.replacement());
            }
            case Request.StoreFlags it -> {
                text.add("store").add(it.mailbox()).add(it.uids()).add(it.change());
                it.unchangedSince().ifPresent(since -> text.add(since.value()));
            }
            case Request.RestoreSeen it ->
                    text.add("seen").add(it.mailbox()).add(it.uids()).add(it.isSeen() ? "+" : "-");
            case Request.RestoreMessages it -> text.add("restore").add(it);
            case Request.RemoveCopies it -> text.add("spare").add(it.mailbox()).add(it.uids());
            case Request.RemoveForwarded it -> text.add("sent").add(it.mailbox()).add(it.uids());
            case Request.Expunge it -> text.add("expunge").add(it.mailbox()).add(it.uids());
            case Request.RemoveMessages it -> text.add("remove").add(it.mailbox()).add(it.uids());
            case Request.ExpireMessages it ->
                    text.add("expire").add(it.mailbox()).add(it.savedBefore().getEpochSecond());
            case Request.CopyMessages it ->
                    text.add("copy").add(it.mailbox()).add(it.uids()).add(it.target());
            case Request.MoveMessages it ->
                    text.add("move").add(it.mailbox()).add(it.uids()).add(it.target());
            case Request.Planned it -> text.add("plan").add(it.name());
            case Request.RenewUidValidity _ -> text.add("renew");
            case Request.ReserveEmailIds it -> text.add("reserve").add(it.count());
            case Request.SetQuota it ->
                    it.settings().entrySet().stream()
                            .sorted(Map.Entry.comparingByKey())
                            .forEach(each ->
                                    text.add("quota")
                                            .add(each.getKey().name())
                                            .add(each.getValue()));
            case Request.SetAcl it -> {
                text.add("acl").add(it.mailbox()).add(it.isNegative() ? "-" : "");
                text.add(it.identifier().name()).add(it.change().toString());
            }
            case Request.RememberIds it -> remembering(it, text);
            case Request.SetMetadata it -> {
                text.add("metadata").add(it.mailbox().map(MailboxName::value).orElse(""));
                new TreeMap<>(it.values())
                        .forEach((name, value) ->
                                text.add(name.value()).add(value.map(Text::of).orElse("-")));
            }
        }
        return text.digest();
    }

    /** The parts of a request, each preceded by its length. */
    private static final class Text {
        private final StringBuilder all = new StringBuilder();

        Text add(String part) {
            all.append(part.length()).append(':').append(part);
            return this;
        }

        Text add(long number) {
            return add(Long.toString(number));
        }

        Text add(MailboxName name) {
            return add(name.value());
        }

        Text add(MailboxId id) {
            return add(id.value());
        }

        Text add(UidSet uids) {
            return add(uids.toString());
        }

        Text add(Flags flags) {
            flags.forEach(it -> add(it.name()));
            return add("");
        }

        Text add(FlagChange change) {
            return switch (change) {
                case FlagChange.Replace(var flags) -> add("=").add(flags);
                case FlagChange.Add(var flags) -> add("+").add(flags);
                case FlagChange.Remove(var flags) -> add("-").add(flags);
                case FlagChange.ReplacePermitted(var flags, var rights) ->
                        add("=" + rights).add(flags);
            };
        }

        Text add(Request.RestoreMessages request) {
            add(request.mailbox()).add(request.planned().value());
            request.messages().forEach(this::add);
            return this;
        }

        Text add(NewMessage message) {
            // A retry may reach a node with another setting.
            return add(message.size().octets())
                    .add(message.flags().minus(Flags.of(Flag.HAS_ATTACHMENT)));
        }

        /** Distinguishes an empty value from an absent one. */
        static String of(Octets octets) {
            return "=" + new String(octets.toArray(), StandardCharsets.ISO_8859_1);
        }

        Text add(QuotaSetting setting) {
            return add(setting.toString());
        }

        RequestDigest digest() {
            byte[] octets = all.toString().getBytes(StandardCharsets.UTF_8);
            int value = ByteBuffer.wrap(Sha256.create().digest(octets)).getInt();
            return new RequestDigest(value == 0 ? 1 : value); // 0 is the default of protobuf
        }
    }

    /** A request for new ids is retried, and then has other times. */
    private static void remembering(Request.RememberIds request, Text text) {
        new TreeMap<>(request.expiries())
                .forEach((key, expiry) ->
                        text.add("remember")
                                .add(key)
                                .add(request.onlyIfNew() ? 0 : expiry.getEpochSecond()));
    }
}
