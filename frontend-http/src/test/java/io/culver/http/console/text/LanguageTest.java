package io.culver.http.console.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.http.console.page.AccountTable;
import io.culver.http.console.page.Concern;
import io.culver.http.console.page.SeveralAccounts;
import io.culver.http.console.page.SharingPage;
import io.culver.model.MailError;
import io.culver.model.QuotaResource;
import io.culver.model.SignOnRefusal;
import io.culver.model.Undelivered;
import io.culver.model.login.AppPassword;
import io.culver.model.login.LoginAlarm;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.cluster.ClusterState;
import io.culver.node.admin.cluster.Health;
import io.culver.node.admin.cluster.Symptom;
import io.culver.node.admin.listing.ListedAccount;
import io.culver.node.admin.sieve.Rule;
import io.culver.node.feature.hold.KeptAccount;
import io.culver.node.feature.hold.evidence.Gap;
import io.culver.node.feature.hold.store.HoldRequest;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.feature.past.ChangeAuthor;
import io.culver.node.feature.past.HistoryChange;
import io.culver.node.feature.past.TimelineRow;
import io.culver.node.feature.past.history.MessageStory;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.task.TaskState;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreRisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LanguageTest {
    private static final Language ENGLISH = Language.ALL.getFirst();
    private static final Pattern VALUE = Pattern.compile("\\{[^}]*}");

    /** The enums whose constants have texts, by the beginning of their keys. */
    private static final Map<String, Class<? extends Enum<?>>> ENUMS =
            Map.ofEntries(
                    Map.entry("account.mail", ShowAccount.MailState.class),
                    Map.entry("accounts.filter", AccountTable.Filter.class),
                    Map.entry("accounts.action", SeveralAccounts.Action.class),
                    Map.entry("access", AccessTrail.Kind.class),
                    Map.entry("undelivered", Undelivered.Reason.class),
                    Map.entry("right", Right.class),
                    Map.entry("receivers.kind", EventKind.class),
                    Map.entry("accounts.role", ListedAccount.Role.class),
                    Map.entry("attention.severity", Concern.Severity.class),
                    Map.entry("confirm.several", SeveralAccounts.Action.class),
                    Map.entry("alarms", LoginAlarm.Kind.class),
                    Map.entry("app-passwords.access", AppPassword.Access.class),
                    Map.entry("by", ChangeAuthor.Kind.class),
                    Map.entry("cluster.node", ClusterState.Readiness.class),
                    Map.entry("cluster.risk", StoreRisk.Kind.class),
                    Map.entry("cluster.symptom", Symptom.Kind.class),
                    Map.entry("cluster.standby-verdict", Health.Verdict.class),
                    Map.entry("cluster.verdict", Health.Verdict.class),
                    Map.entry("cluster.store", StoreLayout.Kind.class),
                    Map.entry("error", MailError.class),
                    Map.entry("error.mail", ShowAccount.MailState.class),
                    Map.entry("error.sso", SignOnRefusal.class),
                    Map.entry("filters.field", Rule.Part.class),
                    Map.entry("filters.match", Rule.Match.class),
                    Map.entry("history", HistoryChange.Kind.class),
                    Map.entry("history.flags", HistoryChange.FlagEdit.Mode.class),
                    Map.entry("timeline.row", TimelineRow.Kind.class),
                    Map.entry("recovery.shortage", QuotaResource.class),
                    Map.entry("sharing.level", SharingPage.Level.class),
                    Map.entry("holds.state", KeptAccount.State.class),
                    Map.entry("holds.purpose", HoldRequest.Purpose.class),
                    Map.entry("holds.action", MatterAction.Kind.class),
                    Map.entry("holds.gap", Gap.Reason.class),
                    Map.entry("story", MessageStory.Kind.class),
                    Map.entry("task.state", TaskState.class));

    private static Map<String, Set<String>> valuesByKey(Language language) {
        Map<String, Set<String>> values = new TreeMap<>();
        language.texts()
                .forEach((key, text) ->
                        values.put(
                                key,
                                VALUE.matcher(text)
                                        .results()
                                        .map(MatchResult::group)
                                        .collect(Collectors.toSet())));
        return values;
    }

    @Test
    void allLanguagesHaveTheSameKeysAndValues() {
        for (Language language : Language.ALL) {
            assertEquals(valuesByKey(ENGLISH), valuesByKey(language), language.tag());
        }
    }

    /** MessageFormat would drop it, and with it the values that follow. */
    @Test
    void onlyPatternsOfTimesHaveStraightApostrophes() {
        for (Language language : Language.ALL) {
            language.texts()
                    .forEach((key, text) ->
                            assertFalse(text.contains("'") && !key.startsWith("time."), key));
        }
    }

    @Test
    void eachConstantThatIsShownHasAText() {
        Set<String> without = new TreeSet<>();
        ENUMS.forEach((prefix, type) ->
                Stream.of(type.getEnumConstants())
                        .map(it -> Words.key(prefix, it))
                        .filter(it -> !ENGLISH.has(it))
                        .forEach(without::add));
        assertEquals(
                Set.of(
                        "account.mail.open",
                        "attention.severity.fine",
                        "error.mail.open",
                        "history.reserve",
                        "receivers.kind.lost",
                        "right.login",
                        "right.token"),
                without);
    }

    @Test
    void eachKeyInTheSourcesHasAText() throws IOException {
        Set<String> topics =
                ENGLISH.texts().keySet().stream()
                        .map(it -> it.replaceFirst("\\..*", ""))
                        .collect(Collectors.toSet());
        Pattern key = Pattern.compile("\"((?:" + String.join("|", topics) + ")(?:\\.[a-z-]+)+)\"");
        List<String> named = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            for (Path file :
                    files.filter(it -> it.toString().matches(".*(\\.jte|/console/.*\\.java)"))
                            .toList()) {
                key.matcher(Files.readString(file)).results().forEach(it -> named.add(it.group(1)));
            }
        }
        assertFalse(named.isEmpty());
        assertEquals(
                List.of(),
                named.stream()
                        .filter(it ->
                                !ENGLISH.has(it)
                                        && !ENUMS.containsKey(it)
                                        && !it.equals("import.refusal"))
                        .toList());
    }

    @Test
    void followsTheBrowser() {
        assertEquals("de", Language.accepted("fr-CH, de-CH;q=0.8, en;q=0.5").tag());
        assertEquals("en", Language.accepted("de;q=0.1, en-GB").tag());
        assertEquals("en", Language.accepted("ja").tag());
        assertEquals("en", Language.accepted("").tag());
        assertEquals("en", Language.accepted("<de>;q=many").tag());
        assertEquals("en", Language.accepted("-").tag());
    }
}
