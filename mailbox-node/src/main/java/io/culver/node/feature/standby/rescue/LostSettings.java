package io.culver.node.feature.standby.rescue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.QuotaResource;
import io.culver.model.Rights;
import io.culver.model.UidSet;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.feature.takeover.later.Revocation;
import io.culver.node.frame.api.TextForms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The changes in a former primary's log that the rescue does not repeat, as commands. For one use.
 */
final class LostSettings {
    private static final String AT_BOTH = "changed at both sites";

    /** Culver sets these for itself, or other steps handle them. */
    private static final Pattern HANDLED =
            Pattern.compile(
                    "/(private|shared)/vendor/culver/(sieve/.*|rescue/.*|.*push-until|name-form|no-loss-notices|shared-account|support-consent|skip)|.*/sharedseen");

    private final Rescue rescue;
    private final LoginName login;
    private final AccountState fork;
    private final AccountState there;
    private final AccountState now;
    private final List<LostChange> all = new ArrayList<>();

    private LostSettings(
            Rescue rescue,
            LoginName login,
            AccountState fork,
            AccountState there,
            AccountState now) {
        this.rescue = rescue;
        this.login = login;
        this.fork = fork;
        this.there = there;
        this.now = now;
    }

    static List<LostChange> of(Rescue rescue, LoginName login, Fork fork) {
        if (fork.state().isEmpty()) {
            return List.of(
                    LostChange.comment(
                                    login,
                                    "its history does not reach back to the promotion; compare rights, mailboxes and filters by hand")
                            .about(LostKind.UNKNOWN));
        }
        var lost = new LostSettings(rescue, login, fork.state().get(), fork.there(), fork.now());
        lost.account();
        lost.scripts();
        lost.mailboxes();
        lost.withoutCommand();
        return lost.all;
    }

    private void add(LostKind kind, LostChange change) {
        all.add(change.about(kind));
    }

    /** Adds the command if a value was changed there, and is another one here. */
    private <T> void compare(
            LostKind kind, Function<AccountState, T> value, Function<T, LostChange> command) {
        compare(kind, value.apply(fork), value.apply(there), value.apply(now), command);
    }

    private <T> void compare(
            LostKind kind, T before, T wanted, T present, Function<T, LostChange> command) {
        if (!wanted.equals(before) && !wanted.equals(present)) {
            LostChange change = command.apply(wanted);
            add(kind, present.equals(before) ? change : change.doubted(AT_BOTH));
        }
    }

    private void account() {
        for (QuotaResource resource : QuotaResource.values()) {
            compare(
                    LostKind.QUOTA,
                    it -> LostChange.quotaOptions(it.quotaSettings(), resource::equals),
                    it -> LostChange.withOptions("account quota", it, login));
        }
        compare(
                LostKind.ANNOTATIONS,
                AccountState::isSharedAccount,
                it -> LostChange.command("account shared", login, it ? "on" : "off"));
        compare(
                LostKind.ANNOTATIONS,
                AccountState::wantsLossNotices,
                it -> LostChange.command("account loss-notices", login, it ? "on" : "off"));
        compare(
                LostKind.ANNOTATIONS,
                LostSettings::nameOptions,
                it -> LostChange.withOptions("account names", it, login));
    }

    private static List<String> nameOptions(AccountState state) {
        Optional<NameForm> form;
        try {
            form = NameForm.in(state.annotations().values());
        } catch (MailException _) {
            form = Optional.empty(); // SETMETADATA can store any value
        }
        if (form.isEmpty()) {
            return List.of("--reset");
        }
        List<String> options = new ArrayList<>(List.of("--separator=" + form.get().separator()));
        form.map(NameForm::prefix)
                .filter(it -> !it.isEmpty())
                .ifPresent(it -> options.add("--prefix=" + it));
        form.filter(it -> !it.offersUtf8()).ifPresent(_ -> options.add("--no-utf8"));
        return List.copyOf(options);
    }

    private static UserScripts scriptsOf(AccountState state) {
        return UserScripts.of(state.annotations().values());
    }

    /** In this order, as the active script must exist. */
    private void scripts() {
        Set<ScriptName> kept = scriptsOf(there).texts().keySet();
        kept.forEach(this::script);
        compare(
                LostKind.ANNOTATIONS,
                it -> scriptsOf(it).active(),
                active ->
                        active.isPresent()
                                ? LostChange.command("sieve activate", login, active.get())
                                : LostChange.command("sieve deactivate", login));
        scriptsOf(fork).texts().keySet().stream()
                .filter(it -> !kept.contains(it))
                .forEach(this::script);
    }

    private void script(ScriptName name) {
        compare(
                LostKind.ANNOTATIONS,
                it -> Optional.ofNullable(scriptsOf(it).texts().get(name)),
                text ->
                        text.map(LostChange.command("sieve put", login, name)::reading)
                                .orElse(LostChange.command("sieve delete", login, name)));
    }

    private static List<MailboxState> byName(AccountState state) {
        return state.mailboxes().stream().sorted(Comparator.comparing(MailboxState::name)).toList();
    }

    private void mailboxes() {
        // The names here, as they are after the commands so far.
        Map<MailboxId, String> names = new HashMap<>();
        now.mailboxes().forEach(it -> names.put(it.id(), it.name().value()));
        for (MailboxState wanted : byName(there)) {
            fork.mailbox(wanted.id())
                    .ifPresent(before ->
                            now.mailbox(wanted.id())
                                    .ifPresent(present -> rename(before, wanted, present, names)));
        }
        for (MailboxState before : byName(fork).reversed()) {
            if (there.mailbox(before.id()).isEmpty()) {
                now.mailbox(before.id()).ifPresent(present -> delete(before, present, names));
            }
        }
        for (MailboxState wanted : byName(there)) {
            Optional<MailboxState> before = fork.mailbox(wanted.id());
            String name = names.getOrDefault(wanted.id(), wanted.name().value());
            Optional<MailboxState> present = now.mailbox(wanted.id());
            if (before.isEmpty()) {
                present = now.mailbox(wanted.name()).filter(it -> name.equals(names.get(it.id())));
            }
            if (before.isEmpty() && present.isEmpty()) {
                add(LostKind.MAILBOXES, LostChange.command("mailbox create", login, name));
            }
            if (before.isEmpty() || present.isPresent()) {
                settings(name, before, wanted, present);
            }
        }
    }

    private void rename(
            MailboxState before,
            MailboxState wanted,
            MailboxState present,
            Map<MailboxId, String> names) {
        String from = Objects.requireNonNull(names.get(wanted.id()));
        String to = wanted.name().value();
        if (before.name().equals(wanted.name()) || from.equals(to)) {
            return;
        }
        LostChange command = LostChange.command("mailbox rename", login, from, to);
        if (!present.name().equals(before.name())) {
            add(LostKind.MAILBOXES, command.doubted(AT_BOTH));
        } else if (names.containsValue(to)) {
            add(LostKind.MAILBOXES, command.doubted("the name is taken"));
        } else {
            add(LostKind.MAILBOXES, command);
            names.replaceAll((_, it) ->
                    (it + "/").startsWith(from + "/") ? to + it.substring(from.length()) : it);
        }
    }

    /** The file may be run much later, so it never deletes mail unless the operator edits it. */
    private void delete(MailboxState before, MailboxState present, Map<MailboxId, String> names) {
        String name = Objects.requireNonNull(names.get(before.id()));
        if (present.messages().count() == 0) {
            add(LostKind.MAILBOXES, LostChange.command("mailbox delete", login, name));
            names.remove(before.id());
        } else {
            add(
                    LostKind.MAILBOXES,
                    LostChange.command("mailbox delete --with-messages", login, name)
                            .doubted("it has mail here"));
        }
    }

    private void settings(
            String name,
            Optional<MailboxState> before,
            MailboxState wanted,
            Optional<MailboxState> present) {
        if (wanted.use().isPresent()) {
            List<String> use = List.of("--as=" + TextForms.format(wanted.use().get()));
            compare(
                    LostKind.MAILBOXES,
                    before.flatMap(MailboxState::use),
                    wanted.use(),
                    present.flatMap(MailboxState::use),
                    _ -> LostChange.withOptions("mailbox use", use, login, name));
        }
        compare(
                LostKind.ANNOTATIONS,
                before.flatMap(MailboxState::ownSeen).isPresent(),
                wanted.ownSeen().isPresent(),
                present.flatMap(MailboxState::ownSeen).isPresent(),
                isOwn ->
                        LostChange.command(
                                "mailbox seen --as=" + (isOwn ? "own" : "common"), login, name));
        AccessControlList here = present.map(MailboxState::acl).orElseGet(() -> inherited(wanted));
        AccessControlList earlier = before.map(MailboxState::acl).orElse(here);
        Stream<AclEntry> changed =
                Stream.concat(
                        Revocation.beyond(wanted.acl(), earlier, false),
                        Revocation.beyond(earlier, wanted.acl(), true));
        if (present.isEmpty()) {
            Stream<AclEntry> taken =
                    Stream.concat(
                            Revocation.beyond(here, wanted.acl(), false),
                            Revocation.beyond(wanted.acl(), here, true));
            changed = Stream.concat(taken, changed);
        }
        changed.forEach(it -> share(name, it, earlier, wanted.acl(), here));
    }

    /** What {@code mailbox create} gives it. */
    private AccessControlList inherited(MailboxState wanted) {
        return wanted.name()
                .parent()
                .flatMap(there::mailbox)
                .map(MailboxState::acl)
                .orElse(AccessControlList.NONE);
    }

    private void share(
            String name,
            AclEntry entry,
            AccessControlList earlier,
            AccessControlList wanted,
            AccessControlList here) {
        Function<AccessControlList, Rights> of =
                it -> it.rightsIn(entry.identifier(), entry.isNegative());
        Rights before = of.apply(earlier);
        Rights rights = of.apply(wanted);
        Rights present = of.apply(here);
        Rights afterRevocation =
                entry.isNegative() ? before.plus(rights) : before.minus(before.minus(rights));
        Optional<String> user = presentName(entry.identifier());
        List<String> options =
                List.of(
                        "--with="
                                + (entry.isNegative() ? AclEntry.NEGATIVE : "")
                                + user.orElse(entry.identifier().name()),
                        "--rights=" + rights);
        LostChange command = LostChange.withOptions("mailbox share", options, login, name);
        LostChange checked =
                user.isPresent() ? command : command.doubted("the user has no account here");
        compare(
                LostKind.RIGHTS,
                present.equals(afterRevocation) ? present : before,
                rights,
                present,
                _ -> checked);
    }

    /** Somebody else may have the user's former name by now. */
    private Optional<String> presentName(AclIdentifier identifier) {
        return identifier instanceof AclIdentifier.User(_, var account)
                ? account.flatMap(rescue.here()::entry).map(it -> it.login().value())
                : Optional.of(identifier.name());
    }

    /** What only a mail program can repeat. */
    private void withoutCommand() {
        annotations("the account", fork.annotations(), there.annotations());
        if (!Confirmations.of(fork).all().containsAll(Confirmations.of(there).all())) {
            add(
                    LostKind.ANNOTATIONS,
                    LostChange.comment(login, "an administrator has confirmed shares or filters"));
        }
        for (MailboxState wanted : byName(there)) {
            Optional<MailboxState> before = fork.mailbox(wanted.id());
            annotations(
                    wanted.name().value(),
                    before.map(MailboxState::annotations).orElse(Annotations.NONE),
                    wanted.annotations());
            before.ifPresent(it -> flags(it, wanted));
            if (before.filter(
                            it -> fork.isSubscribed(it.name()) != there.isSubscribed(wanted.name()))
                    .isPresent()) {
                add(
                        LostKind.MAILBOXES,
                        LostChange.comment(
                                login, "the subscription to " + wanted.name() + " was changed"));
            }
        }
        Roaring64Bitmap kept = new Roaring64Bitmap();
        LostMessage.onlyIn(there, fork).stream()
                .filter(it -> DiscardedMail.declaredKindOf(there, it.mailbox().name()).isEmpty())
                .forEach(it -> kept.add(it.email().value()));
        Map<MailboxName, Integer> deleted = new TreeMap<>();
        LostMessage.onlyIn(fork, there).stream()
                .filter(it -> !kept.contains(it.email().value()))
                .forEach(it -> deleted.merge(it.mailbox().name(), 1, Integer::sum));
        deleted.forEach((name, count) ->
                all.add(LostChange.comment(login, count + " messages were deleted from " + name)));
    }

    private void flags(MailboxState before, MailboxState wanted) {
        UidSet both = before.messages().uids().intersect(wanted.messages().uids());
        Iterator<NewMessage> earlier = NewMessage.stream(before.messages().select(both)).iterator();
        long count =
                NewMessage.stream(wanted.messages().select(both))
                        .filter(it -> !it.flags().equals(earlier.next().flags()))
                        .count();
        if (count > 0) {
            add(
                    LostKind.FLAGS,
                    LostChange.comment(
                            login, count + " messages got other flags in " + wanted.name()));
        }
    }

    private void annotations(String holder, Annotations before, Annotations wanted) {
        Set<AnnotationName> names = new TreeSet<>(before.values().keySet());
        names.addAll(wanted.values().keySet());
        for (AnnotationName name : names) {
            if (!HANDLED.matcher(name.value()).matches()
                    && !name.equals(Confirmations.NAME)
                    && !Objects.equals(before.values().get(name), wanted.values().get(name))) {
                add(
                        LostKind.ANNOTATIONS,
                        LostChange.comment(
                                login,
                                "the annotation " + name + " of " + holder + " was changed"));
            }
        }
    }
}
