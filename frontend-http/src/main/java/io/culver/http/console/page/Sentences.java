package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.text.Words;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.login.ProgramName;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.feature.past.ChangeAuthor;
import io.culver.node.feature.past.HistoryChange;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.audit.AccessTrail;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What several pages say about mail and who has changed it. */
public record Sentences(Words words) {
    public Content author(ChangeAuthor by) {
        Object name =
                by.name()
                        .filter(it -> !it.equals(Access.HIDDEN))
                        .<Object>map(it -> it)
                        .orElse(words.say("by.somebody"));
        if (by.kind() == ChangeAuthor.Kind.ADMINISTRATOR) {
            return administrator(by.name());
        }
        if (by.guest() && by.program().isEmpty()) {
            return words.say("by.login", name);
        }
        if (by.kind() != ChangeAuthor.Kind.LOGIN) {
            return words.say(Words.key("by", by.kind()), name);
        }
        Content program = program(by.program().orElse(""));
        Content device =
                by.address().map(it -> words.say("by.address", program, it)).orElse(program);
        return by.guest() ? words.say("by.guest", device, name) : words.say("by.login", device);
    }

    public Content author(AccessTrail.Step step) {
        Object name =
                step.by()
                        .filter(it -> !it.equals(Access.HIDDEN))
                        .<Object>map(it -> it)
                        .orElse(words.say("by.somebody"));
        Content withoutProgram = words.say(step.abridged() ? "by.login" : "by.user", name);
        Content by =
                switch (step.authorsRole()) {
                    case USER ->
                            step.program()
                                    .map(it -> words.say("by.guest", program(it), name))
                                    .orElse(withoutProgram);
                    case GUEST -> words.say("by.login", name);
                    case ACTING_USER -> words.say("by.acting", name);
                    case ADMINISTRATOR ->
                            administrator(Optional.of(step.by().orElse(Access.HIDDEN)));
                    case OPERATOR -> words.say("by.operator");
                    case SERVER -> words.say("by.unknown");
                };
        return step.address().map(it -> words.say("by.address", by, it)).orElse(by);
    }

    /** Names an administrator, or without a name the operator. */
    public Content administrator(Optional<LoginName> name) {
        return name.map(it ->
                        it.equals(Access.HIDDEN)
                                ? words.say("by.provider")
                                : words.say("by.administrator", it))
                .orElse(words.say("by.operator"));
    }

    /** An author for a list to choose from. */
    public String device(ChangeAuthor by) {
        return by.program()
                .map(it ->
                        programVersion(it)
                                + by.address().map(address -> " (" + address + ")").orElse(""))
                .or(() -> by.name().map(LoginName::value))
                .orElse(words.text(by.guest() ? "by.somebody" : "timeline.server"));
    }

    public Content change(AccessTrail.Step step) {
        Content done = words.say(Words.key("access", step.kind()));
        Content what =
                step.detail()
                        .map(it ->
                                words.say(
                                        "access.detail",
                                        done,
                                        isAboutScript(step) ? script(it.value()) : it))
                        .orElse(done);
        return step.share()
                .map(it ->
                        words.say(
                                "access.share", what, grantee(it.user(), it.group()), it.rights()))
                .orElse(what);
    }

    private static boolean isAboutScript(AccessTrail.Step step) {
        return step.kind() == AccessTrail.Kind.DISCARD_ADDED
                || step.kind() == AccessTrail.Kind.DISCARD_REMOVED;
    }

    /** Users do not know the name of the script that holds their rules. */
    public Content script(String name) {
        return name.equals(ListRules.SCRIPT.value())
                ? words.say("filters.own-rules")
                : words.name(name);
    }

    public Content program(String id) {
        return words.name(programName(id));
    }

    /** Such as {@code Chrome on Windows}. */
    public String programName(String id) {
        ProgramName it = ProgramName.of(id);
        return onSystem(it.name(), it);
    }

    /** Such as {@code Chrome 131 on Windows}, for lists that have each version of a program. */
    public String programVersion(String id) {
        ProgramName it = ProgramName.of(id);
        return onSystem(it.name() + it.version().map(version -> " " + version).orElse(""), it);
    }

    private String onSystem(String name, ProgramName program) {
        return name.isEmpty()
                ? words.text("by.unnamed-program")
                : name
                        + program.system()
                                .map(it -> " " + words.text("by.on-system") + " " + it)
                                .orElse("");
    }

    public Content credential(String credential, Optional<String> appPassword) {
        String key = "credential." + credential;
        return appPassword
                .map(it -> words.say("credential.app-password", it))
                .orElse(
                        words.say(
                                words.language().has(key)
                                        ? key
                                        : credential.startsWith("by-")
                                                ? "credential.acting"
                                                : "credential.revoked"));
    }

    public Content place(String address, Optional<String> country) {
        return country.map(it -> words.say("place", words.country(it), address))
                .orElse(words.name(address));
    }

    public Content change(HistoryChange change) {
        Object mailbox =
                change.mailbox().<Object>map(it -> it).orElse(words.say("history.account"));
        if (change.flags().isPresent()) {
            HistoryChange.FlagEdit edit = change.flags().get();
            return words.say(
                    Words.key("history.flags", edit.mode()),
                    change.messages(),
                    mailbox,
                    flags(edit.names()));
        }
        if (change.sharing().isPresent()) {
            HistoryChange.Sharing entry = change.sharing().get();
            String key =
                    entry.rights().isEmpty() || entry.negative()
                            ? "history.unshared"
                            : "history.shared";
            return words.say(key, mailbox, grantee(entry.user(), entry.group()));
        }
        if (change.consentUntil().isPresent()) {
            return words.say("history.consent-given", change.consentUntil().get());
        }
        Object target = change.target().<Object>map(it -> it).orElse(mailbox);
        return words.say(Words.key("history", change.kind()), change.messages(), mailbox, target);
    }

    /** Flags of the system in the reader's words, and keywords as they are. */
    public Content flags(List<String> flags) {
        return flags.isEmpty()
                ? words.say("flag.none")
                : words.name(flags.stream().map(this::flag).toList());
    }

    private Content flag(String flag) {
        String key = "flag." + flag.substring(1).toLowerCase(Locale.ROOT);
        return flag.startsWith("\\") && words.language().has(key)
                ? words.say(key)
                : words.name(flag);
    }

    public Content grantee(Optional<LoginName> user, Optional<GroupName> group) {
        return user.map(words::name)
                .or(() -> group.map(it -> words.say("sharing.group", it)))
                .orElse(words.say("sharing.anyone"));
    }

    public Content subject(Optional<PrivateText> subject, boolean isShown) {
        return subject.filter(it -> !it.value().isEmpty())
                .map(words::name)
                .orElse(words.say(isShown ? "messages.no-subject" : "messages.hidden"));
    }
}
