package io.culver.http.console.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gg.jte.output.StringOutput;
import io.culver.http.console.text.Language;
import io.culver.http.console.text.Words;
import io.culver.node.admin.domain.AuditValue;
import io.culver.node.admin.domain.DomainAudit;
import io.culver.node.frame.api.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AuditSentencesTest {
    private static final Language ENGLISH = Language.ALL.getFirst();
    private static final Pattern METHOD =
            Pattern.compile("(?s)public Audit audit\\(\\) \\{.*?\n    }");
    private static final Pattern ATTRIBUTE =
            Pattern.compile("(?s)audit = (\"[a-z-]+\").*?implements");
    private static final Pattern NAMED_ARGUMENT =
            Pattern.compile("\\s(LoginName\\s+account|DomainName\\s+domain)[,)]");
    private static final Pattern NAMES_SOMETHING =
            Pattern.compile("with[A-Z]|\\.audit\\(|new Audit");
    private static final Pattern ACTION =
            Pattern.compile("\"(?!preview-|find-|list-|show-|confirm-events)([a-z-]+)\"");

    private static List<String> actionsIn(String source) {
        boolean changes = !source.contains("reads = true") && !source.contains("Right.LOGIN");
        boolean isSecret = source.contains("right = Right.HOLDS"); // no domain's audit has these
        if (!changes || isSecret) {
            return List.of();
        }
        return ACTION.matcher(auditWithName(source)).results().map(it -> it.group(1)).toList();
    }

    /**
     * The code that gives the audit's action; empty unless the line names an account or the like.
     */
    private static String auditWithName(String source) {
        Matcher attribute = ATTRIBUTE.matcher(source);
        if (attribute.find()) {
            return NAMED_ARGUMENT.matcher(attribute.group()).find() ? attribute.group(1) : "";
        }
        Matcher method = METHOD.matcher(source);
        return method.find() && NAMES_SOMETHING.matcher(method.group()).find()
                ? method.group()
                : "";
    }

    @Test
    void eachActionAndValueHasAText() throws IOException {
        Set<String> keys = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("../mailbox-node/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                actionsIn(Files.readString(file)).forEach(it -> keys.add("audit." + it));
            }
        }
        assertTrue(
                keys.containsAll(
                        List.of(
                                "audit.set-quota",
                                "audit.disable-account",
                                "audit.suspend-domain")));
        AuditValue.RECORDED.forEach(it -> keys.add("audit.value." + it));
        assertEquals(List.of(), keys.stream().filter(it -> !ENGLISH.has(it)).toList());
    }

    @Test
    void readsTheLinesOfOtherVersions() {
        assertEquals("The quota of ada was changed.", sentence("set-quota"));
        assertEquals("The action paint was applied to ada.", sentence("paint"));
    }

    private static String sentence(String action) {
        String stored =
                "{\"time\":\"2026-01-01T00:00:00Z\",\"action\":\"%s\",\"account\":\"ada\"}"
                        .formatted(action);
        var out = new StringOutput();
        new AuditSentences(new Words(ENGLISH, ZoneOffset.UTC, Instant.EPOCH))
                .of(RecordJson.readResult(DomainAudit.Line.class, stored))
                .writeTo(out);
        return out.toString().replaceAll("<[^>]*>", "");
    }
}
