package io.culver.node.admin.sieve;

import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Output;
import java.time.Instant;
import java.util.Optional;

/**
 * The absence note of an account.
 *
 * @param on whether it is switched on, whatever the time is
 * @param subject empty for that of the message, behind {@code Auto:}
 * @param running whether the active script includes it; not if the user has activated another one
 * @param edited whether its script was changed with another program; then it cannot be shown
 * @param relay whether the node knows of a relay, without which no reply is sent
 * @param html a second text, which a JMAP program has set
 */
public record Absence(
        boolean on,
        String subject,
        String text,
        Optional<Instant> from,
        Optional<Instant> until,
        boolean running,
        boolean edited,
        boolean relay,
        Optional<String> html) {
    static Absence of(UserScripts scripts, Call<SieveTopic> on) {
        var filters = new SimpleFilters(scripts);
        Optional<AbsenceNote> stored = filters.absence();
        AbsenceNote note = stored.orElse(AbsenceNote.NONE);
        return new Absence(
                note.isOn(),
                note.subject(),
                note.text(),
                note.from(),
                note.until(),
                filters.runs(SimpleFilters.ABSENCE),
                stored.isEmpty(),
                on.topic().relay().isSet(),
                Optional.of(note.html()).filter(it -> !it.isEmpty()));
    }

    void printState(Output out) {
        if (edited) {
            out.line("the script %s was changed with another program", SimpleFilters.ABSENCE);
            return;
        }
        out.line(
                "absence note: %s%s%s",
                on ? "on" : "off",
                from.map(it -> ", from " + it).orElse(""),
                until.map(it -> ", until " + it).orElse(""));
        if (on && !running) {
            out.note("it does not run, as its script was deactivated: set it again");
        }
        if (on && !relay) {
            out.note("replies need culver.lmtp.relay, which is not set for this node");
        }
    }
}
