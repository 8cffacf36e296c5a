package io.culver.house;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.codeUnits;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.culver.house.ProjectClasses.check;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.lang.ArchCondition;
import java.nio.file.Files;
import java.text.Normalizer;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The arrows of ARCHITECTURE.md: layers point inward, and each technology has one home. */
@Tag("slow")
class ArchitectureTest {

    /** A rule holds for nothing in a module that is missing from the class path. */
    @Test
    void allModulesAreRead() {
        for (String name :
                List.of(
                        "model",
                        "proto",
                        "sieve",
                        "storage",
                        "accounts",
                        "mailbox",
                        "search",
                        "imap",
                        "lmtp",
                        "transfer",
                        "node",
                        "http",
                        "jmap",
                        "runtime",
                        "standalone",
                        "testkit",
                        "perf",
                        "faults")) {
            assertTrue(ProjectClasses.ALL.containPackage("io.culver." + name), name);
        }
    }

    @Test
    void theModelDependsOnNothing() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(
                                "io.culver.model..", "io.culver.mime..", "io.culver.sample..")
                        .should()
                        .dependOnClassesThat()
                        .resideOutsideOfPackages(
                                "io.culver.model..",
                                "io.culver.mime..",
                                "io.culver.sample..",
                                "java..",
                                "javax.crypto..",
                                "org.jspecify.."));
    }

    @Test
    void theRuntimeKnowsOnlyTheModel() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.runtime..")
                        .should()
                        .dependOnClassesThat(
                                resideInAPackage("io.culver..")
                                        .and(
                                                resideOutsideOfPackages(
                                                        "io.culver.runtime..",
                                                        "io.culver.model.."))));
    }

    @Test
    void servicesCallEachOtherOnlyThroughTheirContracts() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.imap..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "io.culver.mailbox..", "io.culver.search..", "io.culver.lmtp.."));
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.lmtp..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "io.culver.mailbox..", "io.culver.search..", "io.culver.imap.."));
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.mailbox..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage("io.culver.imap..", "io.culver.search.."));
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.search..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage("io.culver.imap..", "io.culver.mailbox.."));
    }

    /** So it reaches mail only with the grant of a login. */
    @Test
    void jmapKnowsNoMailboxNode() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.jmap..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "io.culver.mailbox..",
                                "io.culver.node..",
                                "io.culver.accounts..",
                                "io.culver.search.."));
    }

    @Test
    void transferKnowsTheContractsAndNoService() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.transfer..")
                        .should()
                        .dependOnClassesThat(
                                resideInAPackage("io.culver..")
                                        .and(
                                                resideOutsideOfPackages(
                                                        "io.culver.transfer..",
                                                        "io.culver.runtime..",
                                                        "io.culver.proto..",
                                                        "io.culver.model..",
                                                        "io.culver.mime..",
                                                        "io.culver.sample..",
                                                        "io.culver.file.."))));
    }

    @Test
    void accountsKnowNoMailAndStorageKnowsNeither() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage("io.culver.accounts..", "io.culver.storage..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "io.culver.mailbox..",
                                "io.culver.search..",
                                "io.culver.imap..",
                                "io.culver.lmtp.."));
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(
                                "io.culver.storage..",
                                "io.culver.search..",
                                "io.culver.imap..",
                                "io.culver.lmtp..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("io.culver.accounts.."));
    }

    @Test
    void contractsStayAtTheEdge() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "..grpc..",
                                "..codec..",
                                "io.culver.proto..",
                                "io.culver.standalone.administration",
                                "io.culver.perf.service")
                        .should()
                        .dependOnClassesThat(
                                resideInAnyPackage(
                                                "com.google.protobuf..", "io.culver.proto.(*).v1..")
                                        .and(not(simpleNameEndingWith("Exception")))));
    }

    @Test
    void eachTechnologyHasOneHome() {
        home("com.datastax..", "..cassandra..");
        home("com.nimbusds..", "..oidc..", "io.culver.node.feature.jmap.push");
        home("org.apache.hc..", "io.culver.node.feature.webhook..", "io.culver.node.feature.spam");
        home("com.unboundid..", "..ldap..");
        home("org.rocksdb..", "..embedded..");
        home("software.amazon..", "..s3..");
        home("io.netty..", "..netty..");
        home("org.apache.lucene..", "io.culver.search..", "io.culver.perf.lucene..");
        home("org.apache.tika..", "io.culver.search.extract.worker..");
        home("io.micronaut..", "io.culver.standalone..", "io.culver.http.netty");
    }

    /** Cassandra's driver brings Jackson 2, whose classes have the names of Jackson 3's. */
    @Test
    void jsonIsJackson3() {
        check(
                noClasses()
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "com.fasterxml.jackson.core..",
                                "com.fasterxml.jackson.databind.."));
    }

    private static void home(String technology, String... homes) {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(homes)
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(technology));
    }

    @Test
    void grammarAndRulesDoNotDependOnSessions() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.imap.wire..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "io.culver.imap.session..",
                                "io.culver.imap.netty..",
                                "io.culver.imap.grpc..",
                                "io.culver.imap.base..",
                                "io.culver.imap.extension.."));
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.mailbox.domain..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "io.culver.mailbox.store..",
                                "io.culver.mailbox.owner..",
                                "io.culver.mailbox.contents..",
                                "io.culver.mailbox.peer..",
                                "io.culver.mailbox.search..",
                                "io.culver.mailbox.sharing..",
                                "io.culver.mailbox.standing..",
                                "io.culver.mailbox.upkeep..",
                                "io.culver.mailbox.watch..",
                                "io.culver.mailbox.grpc..",
                                "io.grpc.."));
    }

    @Test
    void extensionsDoNotDependOnEachOther() {
        slices().matching("io.culver.imap.extension.(*)..")
                .should()
                .notDependOnEachOther()
                .check(ProjectClasses.ALL);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.culver.(**)").should().beFreeOfCycles().check(ProjectClasses.ALL);
    }

    @Test
    void codecsOfMailKnowNoStore() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.mailbox.codec..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("io.culver.mailbox.store.."));
    }

    /** Java's takes quadratic time. The exceptions pass it only short texts. */
    @Test
    void textsAreNormalizedInLinearTime() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "io.culver.testkit..", "io.culver.perf..", "io.culver.faults..")
                        .and()
                        .haveNameNotMatching(
                                ".*\\.(Normalization|FoldedCharacters|Spellings|UnicodeCasemap|OpaqueString|ScramSha256)")
                        .should()
                        .callMethod(
                                Normalizer.class,
                                "normalize",
                                CharSequence.class,
                                Normalizer.Form.class));
    }

    /** The relay trusts Culver. Each of the two ways to it checks the senders of its mail. */
    @Test
    void mailLeavesOnlyThroughTheCheckOfItsSenders() {
        DescribedPredicate<JavaAccess<?>> sending =
                DescribedPredicate.describe(
                        "sending",
                        it ->
                                it.getTarget()
                                        .getFullName()
                                        .matches(
                                                ".*\\.(Relay\\$Connection\\.(offer|forward|reply)|Outbox\\.\\w+Later|(SubmissionRelay|SmtpSubmission)\\.submit)\\(.*"));
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackage("io.culver.lmtp.relay")
                        .and()
                        .haveNameNotMatching(".*\\.(OutgoingMail|EmailSender)")
                        .should()
                        .accessTargetWhere(sending));
        assertEquals(
                Set.of("OutgoingMail", "EmailSender"),
                ProjectClasses.ALL.stream()
                        .filter(it ->
                                !it.getPackageName().endsWith(".relay")
                                        && it.getAccessesFromSelf().stream().anyMatch(sending))
                        .map(JavaClass::getSimpleName)
                        .collect(Collectors.toSet()));
        home("org.eclipse.angus.mail.smtp..", "io.culver.lmtp.relay");
        check(
                noClasses()
                        .should()
                        .dependOnClassesThat()
                        .haveNameMatching("jakarta\\.mail\\.Transport"));
    }

    @Test
    void timeAndRandomnessAreInjected() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "io.culver.standalone..", "io.culver.testkit..", "io.culver.perf..")
                        .should()
                        .callMethod(Instant.class, "now")
                        .orShould()
                        .callMethod(System.class, "currentTimeMillis")
                        .orShould()
                        .callMethod(Clock.class, "systemUTC")
                        .orShould()
                        .callConstructor(Random.class));
    }

    /** Most directories hold mail, which other users of the machine must not read. */
    @Test
    void directoriesAreTheirOwnersAlone() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "io.culver.file..",
                                "io.culver.testkit..",
                                "io.culver.perf..",
                                "io.culver.faults.nemesis")
                        .should()
                        .callMethodWhere(
                                describe(
                                        "creates a directory that others can read",
                                        call ->
                                                call.getTargetOwner().isEquivalentTo(Files.class)
                                                        && call.getName()
                                                                .startsWith("createDirector"))));
    }

    /**
     * Streams of a "BlockingV2Stub" are exempt: each wait for a message has a timeout, except in
     * Watch, which does not end by itself.
     */
    @Test
    void callsHaveADeadline() {
        DescribedPredicate<JavaCodeUnit> makeStubs =
                describe("make a blocking stub", unit -> calls(unit, "newBlockingStub"));
        DescribedPredicate<JavaCodeUnit> giveDeadlines =
                describe("give it a deadline", ArchitectureTest::givesDeadline);
        check(codeUnits().that(makeStubs).should(ArchCondition.from(giveDeadlines)));
    }

    /** Whether the method sets a deadline itself or calls one that does. */
    private static boolean givesDeadline(JavaCodeUnit unit) {
        return calls(unit, "withDeadlineAfter")
                || unit.getMethodCallsFromSelf().stream()
                        .flatMap(call -> call.getTarget().resolveMember().stream())
                        .anyMatch(called -> calls(called, "withDeadlineAfter"));
    }

    private static boolean calls(JavaCodeUnit unit, String name) {
        return unit.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTarget().getName().equals(name));
    }

    @Test
    void nothingSleeps() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages("io.culver.testkit..", "io.culver.perf..")
                        .should()
                        .callMethod(Thread.class, "sleep", long.class)
                        .orShould()
                        .dependOnClassesThat()
                        .areAssignableTo(ThreadLocal.class));
    }

    @Test
    void portsAreBlocking() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(
                                "io.culver.accounts.store",
                                "io.culver.mailbox.store",
                                "io.culver.imap.store")
                        .should()
                        .dependOnClassesThat()
                        .areAssignableTo(CompletableFuture.class)
                        .orShould()
                        .dependOnClassesThat()
                        .areAssignableTo(Executors.class));
    }
}
