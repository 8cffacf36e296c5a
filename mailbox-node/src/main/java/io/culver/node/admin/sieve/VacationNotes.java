package io.culver.node.admin.sieve;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.email.VacationResponse;

/** The absence note as JMAP's VacationResponse. RFC 8621 §8 */
public record VacationNotes(AccountOwners owners, NameForms forms) {
    private static final String STANDARD_TEXT =
            "I am away, and will read your message when I return.";

    public VacationResponse read(AccountId account) {
        var filters = new SimpleFilters(new StoredScripts(owners.owner(account)).read());
        return response(
                filters.absence().orElse(AbsenceNote.NONE), filters.runs(SimpleFilters.ABSENCE));
    }

    private static VacationResponse response(AbsenceNote it, boolean runs) {
        return new VacationResponse(
                it.isOn() && runs, it.subject(), it.text(), it.html(), it.from(), it.until());
    }

    /** Returns the note as it is stored. Fails as {@link SetAbsence}. */
    public VacationResponse write(DirectoryEntry user, VacationResponse it) {
        var note =
                new AbsenceNote(
                        it.isOn(),
                        SieveText.line("subject", it.subject(), FilterLimits.LINE),
                        it.isOn() && it.text().isBlank() && it.html().isEmpty()
                                ? STANDARD_TEXT
                                : SieveText.lines("textBody", it.text(), FilterLimits.TEXT),
                        SieveText.lines("htmlBody", it.html(), FilterLimits.TEXT),
                        it.from().map(time -> SetAbsence.seconds("fromDate", time)),
                        it.until().map(time -> SetAbsence.seconds("toDate", time)),
                        SetAbsence.addresses(user, forms));
        new StoredScripts(owners.owner(user.account()))
                .change(stored -> new SimpleFilters(stored).with(note));
        // If a further read of the store failed, the caller would take the change as refused.
        return response(AbsenceNote.read(note.script()).orElse(note), true);
    }
}
