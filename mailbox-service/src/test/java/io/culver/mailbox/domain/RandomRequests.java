package io.culver.mailbox.domain;

import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.AnnotationName;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Generates requests of every kind. Some are invalid in the present state. */
public final class RandomRequests {
    private static final List<String> NAMES =
            List.of("INBOX", "a", "a/b", "a/b/c", "a-b", "b", "b/x", "INBOX/k", "c");
    private static final List<QuotaResource> RESOURCES = List.of(QuotaResource.values());

    /** Quotas that no request here exceeds. */
    private static final List<QuotaSetting> SETTINGS =
            List.of(
                    new QuotaSetting.AtMost(1L << 40),
                    new QuotaSetting.AtMost(1L << 41),
                    new QuotaSetting.Unlimited(),
                    new QuotaSetting.Standard());

    private static final List<String> FLAGS =
            List.of("\\Seen", "\\Deleted", "\\Flagged", "$Work", "$WORK", "$Junk", "later");

    private static final List<String> ANNOTATIONS =
            List.of("/private/comment", "/shared/comment", "/shared/vendor/x/color");

    private static final List<String> USES = List.of("", "\\Sent", "\\Trash");

    private final RandomGenerator random;

    public RandomRequests(RandomGenerator random) {
        this.random = random;
    }

    public Request next(AccountState state) {
        int draw = random.nextInt(100);
        if (draw < 8) {
            return new Request.CreateMailbox(name(), Optional.empty());
        }
        if (draw < 11) {
            return new Request.DeleteMailbox(name());
        }
        if (draw < 14) {
            return new Request.RenameMailbox(name(), name());
        }
        if (draw < 16) {
            return new Request.Subscribe(name());
        }
        if (draw < 18) {
            return new Request.Unsubscribe(name());
        }
        if (draw < 19) {
            return new Request.SetQuota(Map.of(pick(RESOURCES), pick(SETTINGS)));
        }
        if (draw < 21) {
            return random.nextInt(3) == 0 ? acl() : metadata();
        }
        if (draw < 23) {
            return random.nextInt(4) == 0
                    ? new Request.RenewUidValidity()
                    : new Request.ReserveEmailIds(1 + random.nextInt(20));
        }
        if (draw < 42) {
            return append(state);
        }
        if (draw < 45) {
            return new Request.ReplaceMessage(mailbox(state), uid(), name(), message(state), 0);
        }
        if (draw < 70) {
            return new Request.StoreFlags(mailbox(state), uids(), change(), condition(state));
        }
        if (draw < 80) {
            return new Request.Expunge(mailbox(state), uids());
        }
        return draw < 90
                ? new Request.CopyMessages(mailbox(state), uids(), name())
                : new Request.MoveMessages(mailbox(state), uids(), name());
    }

    private Request acl() {
        AclIdentifier identifier =
                random.nextBoolean()
                        ? new AclIdentifier.Anyone()
                        : new AclIdentifier.User(
                                new LoginName("fred"),
                                Optional.of(new AccountId(new UUID(1, random.nextInt(2)))));
        Rights rights = Rights.parse(pick(List.of("", "lr", "lrswi", "a")));
        RightsChange change =
                random.nextBoolean()
                        ? new RightsChange.Replace(rights)
                        : new RightsChange.Remove(rights);
        return new Request.SetAcl(name(), identifier, random.nextBoolean(), change);
    }

    private Request metadata() {
        Map<AnnotationName, Optional<Octets>> values = new HashMap<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            values.put(new AnnotationName(pick(ANNOTATIONS)), value());
        }
        if (random.nextInt(4) == 0) {
            return new Request.SetMetadata(Optional.empty(), values);
        }
        if (random.nextInt(3) == 0) {
            values.put(AnnotationName.SPECIAL_USE, Optional.of(octets(pick(USES))));
        }
        return new Request.SetMetadata(Optional.of(name()), values);
    }

    private Optional<Octets> value() {
        return random.nextInt(3) == 0
                ? Optional.empty()
                : Optional.of(octets("\0" + random.nextInt(4)));
    }

    private static Octets octets(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    private Request append(AccountState state) {
        List<NewMessage> all = new ArrayList<>();
        for (int i = random.nextInt(6); i >= 0; i--) {
            all.add(message(state));
        }
        return new Request.AppendMessages(name(), all);
    }

    private NewMessage message(AccountState state) {
        long email = 1 + random.nextLong(state.nextEmail().value());
        return new Story().message(email, flags());
    }

    private Uid uid() {
        return new Uid(1L + random.nextInt(120));
    }

    private MailboxName name() {
        return new MailboxName(pick(NAMES));
    }

    private MailboxId mailbox(AccountState state) {
        List<MailboxState> all = List.copyOf(state.mailboxes());
        return all.isEmpty() || random.nextInt(50) == 0 ? new MailboxId(1000) : pick(all).id();
    }

    private UidSet uids() {
        UidSet.Builder uids = UidSet.builder();
        for (int i = random.nextInt(4); i >= 0; i--) {
            long first = 1L + random.nextInt(120);
            uids.add(new Uid(first), new Uid(first + random.nextInt(20)));
        }
        return uids.build();
    }

    private Optional<ModSeq> condition(AccountState state) {
        return random.nextInt(3) > 0
                ? Optional.empty()
                : Optional.of(new ModSeq(random.nextLong(state.seq().value() + 2)));
    }

    private FlagChange change() {
        return switch (random.nextInt(3)) {
            case 0 -> new FlagChange.Replace(flags());
            case 1 -> new FlagChange.Add(flags());
            default -> new FlagChange.Remove(flags());
        };
    }

    private Flags flags() {
        List<Flag> flags = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            flags.add(Flag.of(pick(FLAGS)));
        }
        return Flags.copyOf(flags);
    }

    private <T> T pick(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
