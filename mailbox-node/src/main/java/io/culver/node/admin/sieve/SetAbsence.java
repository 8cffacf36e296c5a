package io.culver.node.admin.sieve;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.sieve.UserScripts;
import io.culver.node.admin.account.Switch;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Fails with {@code INVALID}, or as {@link SimpleFilters} does. */
@Description(
        name = "absence set",
        audit = "set-absence",
        right = Right.CONTENT,
        users = true,
        byLink = true,
        text = {
            "Switches the vacation reply on or off. Each sender gets it once in seven days.",
            "Subject and text stay if they are left out; the times do not."
        })
public record SetAbsence(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "on|off", text = "Whether senders get the note.") Switch state,
        @Argument(
                        option = "--subject",
                        label = "SUBJECT",
                        text = "Of the reply. If it is empty, that of the message is used.")
                Optional<String> subject,
        @Argument(option = "--text", label = "TEXT", text = "The note. It may have several lines.")
                Optional<String> text,
        @Argument(option = "--from", label = "TIME", text = "When replies begin.")
                Optional<Instant> from,
        @Argument(option = "--until", label = "TIME", text = "When they end.")
                Optional<Instant> until)
        implements Operation<SieveTopic, Absence> {

    /** Later years have five digits, and so would not sort. */
    private static final Instant END_OF_TIMES = Instant.parse("9999-12-31T23:59:59Z");

    /** Switches the reply off, and keeps its subject and text. */
    public static SetAbsence off(LoginName account) {
        Optional<String> unchanged = Optional.empty();
        Optional<Instant> noTime = Optional.empty();
        return new SetAbsence(account, Switch.OFF, unchanged, unchanged, noTime, noTime);
    }

    @Override
    public Absence run(Call<SieveTopic> on) {
        var scripts = new StoredScripts(on, account);
        Optional<Instant> begin = from.map(it -> seconds("from", it));
        Optional<Instant> end = until.map(it -> seconds("until", it));
        if (end.isPresent() && begin.filter(it -> !it.isBefore(end.get())).isPresent()) {
            throw SieveText.invalid("until", "must be after from");
        }
        if (state == Switch.ON
                && end.filter(it -> it.isBefore(on.topic().clock().instant())).isPresent()) {
            throw SieveText.invalid("until", "is in the past");
        }
        List<String> addresses =
                addresses(on.accounts().names().entry(account), on.topic().forms());
        boolean isByLink = on.caller().isByLink();
        UserScripts set =
                scripts.change(stored -> changes(stored, begin, end, addresses, isByLink));
        StoredScripts.confirm(on, account, PausedFilters.allOf(set, UserScripts.ABSENCE));
        return Absence.of(set, on);
    }

    private Map<AnnotationName, Optional<Octets>> changes(
            UserScripts stored,
            Optional<Instant> begin,
            Optional<Instant> end,
            List<String> addresses,
            boolean isByLink) {
        var filters = new SimpleFilters(stored);
        AbsenceNote before = filters.requireAbsence();
        var note =
                new AbsenceNote(
                        state == Switch.ON,
                        subject.map(it -> SieveText.line("subject", it, FilterLimits.LINE))
                                .orElse(before.subject()),
                        text.map(it -> SieveText.lines("text", it, FilterLimits.TEXT))
                                .orElse(before.text()),
                        text.map(SieveText::withLf).orElse(before.text()).equals(before.text())
                                ? before.html()
                                : "",
                        begin,
                        end,
                        addresses);
        if (note.isOn() && note.text().isBlank() && note.html().isEmpty()) {
            throw SieveText.invalid("text", "the note needs a text");
        }
        if (note.isOn() && isByLink) {
            filters.requireNoStoppedRules();
        }
        boolean isNothing =
                before.equals(AbsenceNote.NONE)
                        && note.text().isEmpty()
                        && note.subject().isEmpty();
        return isNothing ? Map.of() : filters.with(note);
    }

    static Instant seconds(String argument, Instant time) {
        if (time.isBefore(Instant.EPOCH) || time.isAfter(END_OF_TIMES)) {
            throw SieveText.invalid(argument, "must be in the years 1970 to 9999");
        }
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    /** The account's names in its own domain: its administrators can read the script. */
    static List<String> addresses(DirectoryEntry entry, NameForms forms) {
        return Stream.concat(
                        Stream.of(entry.login()),
                        entry.aliases().stream().sorted(Comparator.comparing(LoginName::value)))
                .filter(it -> forms.domainOf(it).equals(forms.domainOf(entry.login())))
                .flatMap(it ->
                        forms.of(it).stream()
                                .map(LoginName::value)
                                .filter(name -> name.contains("@"))
                                .limit(1))
                .toList();
    }

    @Override
    public void print(Absence absence, Output out) {
        absence.printState(out);
    }
}
