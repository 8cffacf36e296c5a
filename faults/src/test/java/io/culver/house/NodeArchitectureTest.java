package io.culver.house;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.culver.house.ProjectClasses.check;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import io.culver.accounts.AccountService;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.node.MailboxNode;
import io.culver.node.admin.encryption.EncryptionStart;
import io.culver.node.admin.keys.KeyTopic;
import io.culver.node.feature.backup.StoreStart;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.Topic;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the core of a mailbox node, its topics and the HTTP front end may know of each other. */
@Tag("slow")
class NodeArchitectureTest {
    private static final String FRAME = "io.culver.node.frame..";
    private static final String ADMIN = "io.culver.node.admin..";
    private static final String FEATURE = "io.culver.node.feature..";

    /** The packages in which topics do their work on mail. */
    private static final String[] WORK_ON_MAIL = {
        "io.culver.node.feature.backup",
        "io.culver.node.feature.webhook.*..",
        "io.culver.node.admin.expiry",
        "io.culver.node.feature.bucket.*..",
        "io.culver.node.feature.past.*..",
        "io.culver.node.feature.spam",
        "io.culver.node.feature.transfer.*.."
    };

    /**
     * Where {@code frame} and {@code admin} use a class of {@code feature}, also without an import.
     * Delete lines; add none.
     */
    private static final String USES_OF_FEATURES =
            """
            admin.account.AccountTopic -> transfer.StoredSources
            admin.account.AccountTopic -> transfer.TransferTopic
            admin.account.AccountTopic -> webhook.feed.LostEvents
            admin.account.DeleteAccount -> transfer.StoredSources
            admin.account.ResyncAccount -> webhook.feed.LostEvents
            admin.cluster.AdoptStore -> hold.store.HoldStore
            admin.cluster.AdoptStore -> hold.store.Matter
            admin.cluster.AdoptStore -> hold.store.MatterName
            admin.cluster.AdoptStore -> hold.store.Matters
            admin.cluster.ClusterTopic -> bucket.BucketTopic
            admin.cluster.ClusterTopic -> bucket.ObjectCommands
            admin.cluster.ClusterTopic -> hold.store.HoldStore
            admin.cluster.ShowCluster -> bucket.ObjectCommands
            admin.domain.DomainTopic -> webhook.WebhookTopic
            admin.domain.RemoveDomain -> webhook.WebhookTopic
            admin.domain.RemoveDomain -> webhook.domain.EventReceiver
            admin.domain.ShowDomain -> webhook.WebhookTopic
            admin.domain.ShowDomain -> webhook.domain.EventReceiver
            admin.domain.ShowDomain -> webhook.feed.Receivers
            frame.access.AccessTopic -> webhook.ReceiverOwners
            frame.access.AccessTopic -> webhook.WebhookTopic
            frame.access.Dismissals -> webhook.ReceiverOwners
            frame.access.Dismissals -> webhook.WebhookTopic
            frame.access.Dismissals -> webhook.domain.EventReceiver
            frame.access.Dismissals -> webhook.feed.Receivers
            frame.access.OwnerRights -> webhook.ReceiverOwners
            frame.access.OwnerRights -> webhook.domain.EventReceiver
            frame.access.RemoveAdministrator -> webhook.ListReceivers
            frame.access.RemoveAdministrator -> webhook.WebhookTopic
            frame.access.RemoveAdministrator -> webhook.domain.EventReceiver
            frame.access.RemoveAdministrator -> webhook.feed.Receivers
            frame.access.RenewToken -> webhook.ReceiverOwners
            frame.access.RenewToken -> webhook.WebhookTopic
            frame.task.TaskEnds -> webhook.DirectoryEvent
            frame.task.TaskEnds -> webhook.DirectoryEvents
            frame.task.TaskEnvironment -> webhook.DirectoryEvents
            frame.task.TaskTopic -> webhook.DirectoryEvents
            frame.task.TaskTopic -> webhook.WebhookTopic
            """;

    /** The length of that list. Lower it with the list; never raise it. */
    private static final int LISTED_USES = 38;

    /** So a reader can skip the features. */
    @Test
    void theUsesOfFeaturesOnlyShrink() {
        Set<String> found = new TreeSet<>();
        for (JavaClass user : ProjectClasses.ALL.that(resideInAnyPackage(FRAME, ADMIN))) {
            for (Dependency use : user.getDirectDependenciesFromSelf()) {
                JavaClass used = use.getTargetClass().getBaseComponentType();
                if (resideInAPackage(FEATURE).test(used)) {
                    found.add(fileOf(user) + " -> " + fileOf(used).replaceFirst("feature\\.", ""));
                }
            }
        }
        assertEquals(USES_OF_FEATURES.strip(), String.join("\n", found));
        assertEquals(LISTED_USES, found.size());
    }

    private static String fileOf(JavaClass type) {
        return type.getName().replaceAll("^io\\.culver\\.node\\.|\\$.*", "");
    }

    @Test
    void eachPackageIsFrameAdministrationOrFeature() {
        check(
                classes()
                        .that()
                        .resideInAPackage("io.culver.node.*..")
                        .should()
                        .resideInAnyPackage(FRAME, ADMIN, FEATURE));
    }

    /** So whatever the console can do, a panel can, and with the same checks. */
    @Test
    void theHttpFrontEndKnowsOnlyOperations() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.http..")
                        .should()
                        .dependOnClassesThat(
                                resideInAPackage("io.culver..")
                                        .and(
                                                resideOutsideOfPackages(
                                                        "io.culver.http..",
                                                        "io.culver.node..",
                                                        "io.culver.proto..",
                                                        "io.culver.runtime..",
                                                        "io.culver.model.."))));
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.http..")
                        .should()
                        .dependOnClassesThat()
                        .belongToAnyOf(Call.class, OperationDispatcher.class, MailboxNode.class)
                        .orShould()
                        .dependOnClassesThat()
                        .implement(Topic.class)
                        .orShould()
                        .dependOnClassesThat()
                        .resideInAnyPackage(WORK_ON_MAIL));
    }

    @Test
    void theCoreAndTheOtherServicesKnowNoTopic() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(
                                "io.culver.mailbox..",
                                "io.culver.accounts..",
                                "io.culver.imap..",
                                "io.culver.lmtp..",
                                "io.culver.search..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("io.culver.node.."));
    }

    /** So an operation gets only what its topic names. */
    @Test
    void onlyTopicsSeeTheWholeCore() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.node.*..")
                        .and()
                        .doNotImplement(Topic.class)
                        .should()
                        .dependOnClassesThat()
                        .belongToAnyOf(
                                MailboxService.class, MailParts.class, AccountService.class));
    }

    @Test
    void aNodeRepeatsWorkOnlyByRounds() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(
                                "io.culver.mailbox..", "io.culver.accounts..", "io.culver.node..")
                        .should()
                        .callMethodWhere(
                                describe(
                                        "starts a timer",
                                        call ->
                                                call.getName()
                                                        .matches(
                                                                "schedule(AtFixedRate|WithFixedDelay)"))));
    }

    /** Classes that build a node or open a store may see more, and a move carries all records. */
    @Test
    void theMailSideSeesFewClassesOfAccounts() {
        String seen =
                "(Accounts|AccountNames|AccountDeletion|NewNames|SplitNames|Groups|MailLifecycle"
                        + "|Grants|Grant|OpenSessions|RevokedLogins|ThrottlePeers|Standings?"
                        + "|AccountStore|AccountDirectory|DirectoryEntry|DirectorySlice|Deletion"
                        + "|HostedDomains|LoginsByAccountId|LoginHistory|Registry|SharingRecords)";
        check(
                noClasses()
                        .that()
                        .resideInAPackage("io.culver.mailbox.*..")
                        .or()
                        .resideInAnyPackage(WORK_ON_MAIL)
                        .and()
                        .doNotImplement(Topic.class)
                        .and()
                        .resideOutsideOfPackage("io.culver.node.feature.transfer.move")
                        .and()
                        .haveNameNotMatching(
                                ".*\\.((Memory|Embedded|Cassandra)Store|PeerNodes|AccountPartCodec)(\\$.*)?")
                        .should()
                        .dependOnClassesThat(
                                resideInAPackage("io.culver.accounts..")
                                        .and(not(nameMatching(".*\\." + seen + "(\\$.*)?")))));
    }

    /**
     * All others use {@code AccountService.store}, which knows the forms of a name, or look up no
     * name. Sites copy names as they are stored.
     */
    @Test
    void onlyTheServiceTakesAccountsFromTheStore() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage("io.culver.mailbox..", "io.culver.node..")
                        .and()
                        .doNotBelongToAnyOf(
                                MailboxService.class,
                                StoreCopy.class,
                                DeletionGuard.class,
                                StoreStart.class,
                                StoreCipher.class,
                                EncryptionStart.class,
                                KeyTopic.class,
                                SiteStore.class)
                        .should()
                        .callMethod(Store.class, "accounts"));
    }
}
