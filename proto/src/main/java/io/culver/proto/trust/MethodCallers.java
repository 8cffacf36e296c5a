package io.culver.proto.trust;

import io.grpc.MethodDescriptor;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Which roles may call which methods of other processes, and at which site. */
public final class MethodCallers {
    /**
     * All methods: the service, the sites that serve it, the roles that may call it, and its
     * methods. What front ends call for users is served only by the primary. Operators' commands
     * are closed to all roles: they come from the same machine, with a token.
     */
    private static final String LIST =
            """
            culver.mailbox.v1.Directory   | primary | frontend-imap | LogIn BeginScram Renew
            culver.mailbox.v1.Directory   | any     | search        | AccountIds
            culver.mailbox.v1.Directory   | primary | lmtp          | FindRecipient ExpandGroup
            culver.mailbox.v1.Submission  | primary | lmtp          | LogIn BeginScram CheckLogin
            culver.mailbox.v1.Quotas      | primary | lmtp          | HasRoom
            culver.mailbox.v1.Sweeping    | any     | mailbox       | TakesSlices Sweep ResumeReceivers
            culver.mailbox.v1.AccountJobs | any     | mailbox       | RunJob
            culver.mailbox.v1.Weights     | any     | frontend-imap frontend-http lmtp mailbox search | Follow Leave
            culver.mailbox.v1.Probes      | any     | frontend-imap frontend-http lmtp mailbox search | Probe
            culver.mailbox.v1.Weights     | any     | mailbox       | ListMoving NameStore Preload
            culver.mailbox.v1.Admission   | any     | frontend-imap | EndAttempt
            culver.mailbox.v1.Admission   | any     | mailbox       | ListHeld Release
            culver.mailbox.v1.Admission   | any     | mailbox       | JudgeAddress AddToAddress
            culver.mailbox.v1.Dialogues   | any     | frontend-imap lmtp mailbox | Follow
            culver.mailbox.v1.Emails      | primary | frontend-imap | State Mailboxes Get Query QueryChanges Changes
            culver.mailbox.v1.Emails      | primary | frontend-imap | Set EditMailboxes Add
            culver.mailbox.v1.JmapUsers   | primary | frontend-imap | Offers Upload ReadUpload Addresses Submit
            culver.mailbox.v1.JmapUsers   | primary | frontend-imap | Vacation SetVacation Subscriptions SetSubscription
            culver.mailbox.v1.Filters     | primary | lmtp          | Remember NoteUndelivered PermitSending
            culver.mailbox.v1.Filters     | primary | frontend-imap | MaySendAs
            culver.mailbox.v1.Mailboxes   | primary | frontend-imap lmtp | Create
            culver.mailbox.v1.Mailboxes   | primary | frontend-imap | List Open Status Delete
            culver.mailbox.v1.Mailboxes   | primary | frontend-imap | Rename Subscribe Metadata
            culver.mailbox.v1.Mailboxes   | primary | frontend-imap | SetMetadata Quota
            culver.mailbox.v1.Mailboxes   | primary | frontend-imap | MyRights Acl SetAcl Owners
            culver.mailbox.v1.Maildrops   | primary | frontend-imap | Uidls Remove
            culver.mailbox.v1.Messages    | primary | frontend-imap lmtp | Append SettleAppend
            culver.mailbox.v1.Messages    | primary | frontend-imap | Fetch Store Expunge Copy Move
            culver.mailbox.v1.Messages    | primary | frontend-imap | Search SearchMailboxes Sort Thread
            culver.mailbox.v1.Messages    | any     | frontend-imap search | Describe Read
            culver.mailbox.v1.Changes     | primary | frontend-imap | Since News Vanished
            culver.mailbox.v1.Changes     | any     | frontend-imap | Watch
            culver.mailbox.v1.Changes     | any     | search        | Contents Losses KeptContents LargeContents
            culver.mailbox.v1.Changes     | any     | mailbox       | Announce
            culver.mailbox.v1.Indexes     | any     | search        | Find Plan Write Install Read Drop Encryption Key
            culver.search.v1.Search       | any     | mailbox       | Query QueryCopy Advance Identify Purge
            culver.search.v1.Upkeep       | any     | mailbox       | Inspect Rebuild Verify CountPlain
            culver.mailbox.v1.Messages    | primary | | Import
            culver.mailbox.v1.Operations  | primary | frontend-http | Run Upload Download
            culver.mailbox.v1.Administration | any     | | AddAccount FindAccount ShowLives BackUp
            culver.mailbox.v1.AccountMoves | any     | | ReadAccount WriteAccount HoldAccount
            culver.mailbox.v1.AccountMoves | any     | | ReleaseAccount CheckAccount ReadPast ListPast
            culver.mailbox.v1.Sites       | any     | | ExchangeFormerPrimaries
            culver.mailbox.v1.Sites       | any     | | Steer ListChanges Confirm FetchAccount FetchSnapshot
            culver.mailbox.v1.Sites       | any     | | FetchAccounts
            culver.mailbox.v1.Sites       | any     | | FetchContents FetchRow ListKeys Compare MarkRescued Survey
            culver.mailbox.v1.Following   | any     | | Follow OpenAccount SealPassword
            """;

    private record Rule(boolean needsPrimary, Set<ProcessRole> roles) {}

    private static final Map<String, Rule> RULES = parse();

    private MethodCallers() {}

    private static Map<String, Rule> parse() {
        Map<String, Rule> rules = new HashMap<>();
        for (String line : LIST.lines().toList()) {
            String[] parts = line.split("\\|", -1);
            boolean needsPrimary =
                    switch (parts[1].strip()) {
                        case "primary" -> true;
                        case "any" -> false;
                        default ->
                                throw new IllegalStateException(
                                        "name the sites, primary or any: " + line);
                    };
            Set<ProcessRole> roles =
                    words(parts[2]).stream()
                            .map(role -> ProcessRole.parse(role).orElseThrow())
                            .collect(Collectors.toUnmodifiableSet());
            for (String method : words(parts[3])) {
                rules.put(parts[0].strip() + "/" + method, new Rule(needsPrimary, roles));
            }
        }
        return Map.copyOf(rules);
    }

    private static Set<String> words(String text) {
        return Arrays.stream(text.split(" "))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the role may call the method. No role may call a method that is not listed. */
    public static boolean allow(ProcessRole caller, MethodDescriptor<?, ?> method) {
        Rule rule = RULES.get(method.getFullMethodName());
        return rule != null && rule.roles.contains(caller);
    }

    /** Whether a standby, or a former primary, refuses the method with this full name. */
    public static boolean needsPrimary(String method) {
        Rule rule = RULES.get(method);
        return rule != null && rule.needsPrimary;
    }

    /** The full names of all methods in the list. */
    public static Set<String> listed() {
        return RULES.keySet();
    }
}
