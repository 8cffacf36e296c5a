package io.culver.imap.managesieve;

import io.culver.imap.managesieve.ScriptCommand.Scripts;
import io.culver.imap.protocol.CapabilityList;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.NoArguments;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.Sensitivity;
import io.culver.model.MailException;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The commands of ManageSieve, except those that log users in. RFC 5804 §2 */
public final class ManageSieve implements Extension {
    private final ScriptLanguage language;
    private final Capabilities capabilities;

    public ManageSieve(ScriptLanguage language) {
        this.language = language;
        this.capabilities =
                new Capabilities(
                        String.join(" ", language.extensions()),
                        String.join(" ", language.notifyMethods()),
                        language.redirects());
    }

    /** The arguments of PUTSCRIPT. */
    private record Named(ScriptName name, String script) {}

    /** The arguments of HAVESPACE. */
    private record Planned(ScriptName name, long octets) {}

    /** The arguments of RENAMESCRIPT. */
    private record Renaming(ScriptName from, ScriptName to) {}

    @Override
    public void extend(Grammar grammar) {
        grammar.dialect(new ManageSieveDialect(capabilities))
                .command(new SessionCommand("CAPABILITY", ManageSieve::capability))
                .command(new SessionCommand("NOOP", (tag, _, _) -> noop(tag)))
                .command(new SessionCommand("LOGOUT", (_, _, _) -> logout()))
                .command(
                        new ScriptCommand<>(
                                "LISTSCRIPTS", _ -> new NoArguments(), ManageSieve::list))
                .command(new ScriptCommand<>("GETSCRIPT", ManageSieve::name, ManageSieve::get))
                .command(new ScriptCommand<>("PUTSCRIPT", ManageSieve::named, this::put))
                .command(new ScriptCommand<>("CHECKSCRIPT", ManageSieve::string, this::check))
                .command(new ScriptCommand<>("HAVESPACE", ManageSieve::planned, ManageSieve::plan))
                .command(
                        new ScriptCommand<>(
                                "SETACTIVE", ManageSieve::nameOrNone, ManageSieve::activate))
                .command(
                        new ScriptCommand<>(
                                "DELETESCRIPT",
                                ManageSieve::name,
                                (name, scripts, _) ->
                                        scripts.change(scripts.present().delete(name))))
                .command(
                        new ScriptCommand<>(
                                "RENAMESCRIPT",
                                in -> new Renaming(name(in), name(in)),
                                (names, scripts, _) ->
                                        scripts.change(
                                                scripts.present()
                                                        .rename(names.from(), names.to()))));
    }

    private static String string(ArgumentReader in) {
        return in.space().string();
    }

    private static ScriptName name(ArgumentReader in) {
        return nameOrNone(in).orElseThrow(() -> in.error("the name of a script"));
    }

    private static Optional<ScriptName> nameOrNone(ArgumentReader in) {
        String text = in.space().as(Sensitivity.HARMLESS, in::string);
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(new ScriptName(text));
        } catch (IllegalArgumentException e) {
            throw in.error("the name of a script");
        }
    }

    private static Named named(ArgumentReader in) {
        return new Named(name(in), string(in));
    }

    private static Planned planned(ArgumentReader in) {
        return new Planned(name(in), in.space().number());
    }

    private static Reply capability(Optional<String> none, Session session, Responder out) {
        out.send(CapabilityList.of(session));
        if (session.state() instanceof State.LoggedIn state) {
            String owner = state.account().identity().user().value();
            out.send(line -> line.string("OWNER").space().string(owner));
        }
        return Reply.ok("Done");
    }

    private static Reply noop(Optional<String> tag) {
        return tag.<Reply>map(text -> Reply.ok(new ScriptCode.Tag(text), "Done"))
                .orElseGet(() -> Reply.ok("Done"));
    }

    private static Reply logout() {
        return new Reply.Finished(Status.ok("Logging out"), Reply.Next.CLOSE);
    }

    private static Reply list(NoArguments none, Scripts scripts, Responder out) {
        UserScripts present = scripts.present();
        for (ScriptName name : present.texts().keySet()) {
            boolean isActive = present.active().equals(Optional.of(name));
            out.send(line -> {
                line.string(name.value());
                if (isActive) {
                    line.space().atom("ACTIVE");
                }
            });
        }
        return Reply.ok("Done");
    }

    /** Always a literal: Net_Sieve, sievelib and sieve-connect read no other form of a script. */
    private static Reply get(ScriptName name, Scripts scripts, Responder out) {
        byte[] text = scripts.present().text(name).getBytes(StandardCharsets.UTF_8);
        out.send(line -> line.literal(text.length).octets(text));
        return Reply.ok("Done");
    }

    private Reply put(Named request, Scripts scripts, Responder out) {
        Optional<String> error = language.refusal(request.script());
        if (error.isPresent()) {
            return Reply.no(error.get());
        }
        Optional<Reply> warning = warning(request.script(), scripts);
        Reply stored = scripts.change(scripts.present().put(request.name(), request.script()));
        return warning.orElse(stored);
    }

    /** RFC 5804 §1.3 */
    private Optional<Reply> warning(String script, Scripts scripts) {
        try {
            return language.warning(script, scripts.account()::maySendAs)
                    .map(it -> Reply.ok(ScriptCode.WARNINGS, it));
        } catch (MailException _) {
            return Optional
                    .empty(); // the directory cannot be asked now; each delivery checks again
        }
    }

    private Reply check(String script, Scripts scripts, Responder out) {
        return language.refusal(script)
                .<Reply>map(Reply::no)
                .or(() -> warning(script, scripts))
                .orElseGet(() -> Reply.ok("The script is valid"));
    }

    private static Reply plan(Planned request, Scripts scripts, Responder out) {
        scripts.present().requireRoom(request.name(), request.octets());
        return Reply.ok("There is room");
    }

    private static Reply activate(Optional<ScriptName> name, Scripts scripts, Responder out) {
        return scripts.change(
                name.map(scripts.present()::activate).orElseGet(UserScripts::deactivate));
    }
}
