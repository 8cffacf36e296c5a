package io.culver.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameFormTest {
    private static final NameForm COURIER = NameForm.of('.', "INBOX.");
    private static final NamespaceNames CYRUS = new NamespaceNames("user", "Public", false);

    /** Levels that some form treats specially. */
    private static final List<String> LEVELS =
            List.of(
                    "INBOX",
                    "Inbox",
                    "INBOX_",
                    "INBOX__",
                    "inbox_",
                    "Shared",
                    "Shared_",
                    "Other Users",
                    "Public",
                    "user",
                    "Mail",
                    "a.b",
                    "a\u2024b",
                    "a\u2215b",
                    "Entwürfe");

    @ParameterizedTest
    @CsvSource({
        "/, '', a.b/c, a.b/c",
        "., '', a.b, a/b",
        "., '', INBOX.a, INBOX/a",
        "., '', a/b.c\u2024d.e\u2215f, a\u2215b/c.d/e\u2024f",
        "., INBOX., INBOX, INBOX",
        "., INBOX., INBOX.Lists.Entwürfe, Lists/Entwürfe",
        "., INBOX., INBOX.INBOX, INBOX_",
        "., INBOX., INBOX.INBOX.Sent, INBOX_/Sent",
        "., INBOX., INBOX.Inbox, Inbox_",
        "., INBOX., INBOX.INBOX_.a, INBOX/a",
        "., INBOX., INBOX.Shared.a, Shared_/a",
        "., INBOX., Other Users.ada\u2024king.INBOX, Other Users/ada.king/INBOX",
        "/, INBOX/, INBOX/a.b, a.b",
        "/, Mail/, Mail/Mail, Mail"
    })
    void translatesBothWays(char separator, String prefix, String shown, String stored) {
        NameForm form = NameForm.of(separator, prefix);
        assertEquals(new MailboxName(stored), form.toStored(shown));
        assertEquals(shown, form.toShown(new MailboxName(stored)));
    }

    @ParameterizedTest
    @CsvSource({
        "user.ada, Other Users/ada/INBOX",
        "user.ada.Sent, Other Users/ada/Sent",
        "Public.team.INBOX, Shared/team/INBOX",
        "Other Users.a, user/a",
        "Shared, Public"
    })
    void renamesNamespaces(String shown, String stored) {
        NameForm form = NameForm.of('.', "", CYRUS);
        assertEquals(new MailboxName(stored), form.toStored(shown));
        assertEquals(shown, form.toShown(new MailboxName(stored)));
    }

    @ParameterizedTest
    @CsvSource({"inbox.Sent, Sent", "Sent, Sent", "a.b, a/b", "inbox, INBOX", "ınbox.a, ınbox/a"})
    void acceptsOtherSpellings(String written, String stored) {
        assertEquals(new MailboxName(stored), COURIER.toStored(written));
    }

    @ParameterizedTest
    @CsvSource({"''", "INBOX.", "INBOX..a", "INBOX.\u2024", "INBOX.INBOX_", ".a"})
    void refusesImpossibleNames(String shown) {
        assertThrows(IllegalArgumentException.class, () -> COURIER.toStored(shown));
    }

    @Test
    void everyStoredNameComesBack() {
        List<NameForm> forms = new ArrayList<>();
        for (NamespaceNames namespaces :
                List.of(
                        NamespaceNames.STANDARD,
                        CYRUS,
                        new NamespaceNames("Shared", "Public", true))) {
            for (String prefix : List.of("", "INBOX.", "Mail.")) {
                forms.add(NameForm.of('.', prefix, namespaces));
                forms.add(NameForm.of('/', prefix.replace('.', '/'), namespaces));
            }
        }
        for (NameForm form : forms) {
            for (String top : LEVELS) {
                for (String below : List.of("", "/a.b/c", "/a/INBOX", "/INBOX/INBOX/c")) {
                    var stored = new MailboxName(top + below);
                    assertEquals(stored, form.toStored(form.toShown(stored)), form::toString);
                }
            }
        }
    }

    @Test
    void everyNameBehindThePrefixComesBackAndIsPersonal() {
        for (String top : LEVELS) {
            String shown = "INBOX." + top + ".a";
            MailboxName stored = COURIER.toStored(shown);
            assertEquals(shown, COURIER.toShown(stored));
            assertFalse(NamespaceNames.contain(stored), shown);
        }
    }

    @ParameterizedTest
    @CsvSource({"^, ''", "., INBOX", "., INBOX/", "., .", "., a.b.", "/, a*/", "/, Shared/"})
    void refusesUnsupportedForms(char separator, String prefix) {
        assertThrows(IllegalArgumentException.class, () -> NameForm.of(separator, prefix));
    }

    @Test
    void anAccountKeepsAllButTheNamespaces() {
        NameForm setting = NameForm.of('/', "", CYRUS);
        Octets value =
                Objects.requireNonNull(COURIER.withoutUtf8().annotations().get(NameForm.ANNOTATION))
                        .orElseThrow();

        assertEquals(
                new NameForm('.', "INBOX.", false, CYRUS),
                setting.forAccount(NameForm.in(Map.of(NameForm.ANNOTATION, value))));
        assertEquals(setting, setting.forAccount(NameForm.in(Map.of())));
    }

    @ParameterizedTest
    @CsvSource({"nonsense", "separator=^ utf8=no prefix="})
    void noOtherFormReplacesAnUnknownOne(String text) {
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, () -> NameForm.parse(text)).error());
    }
}
