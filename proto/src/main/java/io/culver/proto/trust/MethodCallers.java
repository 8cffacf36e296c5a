package io.culver.proto.trust;

import io.grpc.MethodDescriptor;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Which roles may call which methods of other processes. */
public final class MethodCallers {
    /**
     * All methods: the service, the roles that may call it, and its methods. Operators' commands
     * are closed to all roles: they come from the same machine, with a token.
     */
    private static final String LIST =
            """
            culver.mailbox.v1.Directory   | frontend-imap        | LogIn Authenticate BeginScram Renew
            culver.mailbox.v1.Directory   | search               | AccountIds
            culver.mailbox.v1.Directory   | lmtp                 | FindRecipient
            culver.mailbox.v1.Submission  | lmtp                 | LogIn BeginScram
            culver.mailbox.v1.Quotas      | lmtp                 | HasRoom
            culver.mailbox.v1.Sweeping    | mailbox              | TakesSlices Sweep ResumeReceivers
            culver.mailbox.v1.AccountJobs | mailbox              | RunJob
            culver.mailbox.v1.Weights     | frontend-imap frontend-http lmtp mailbox search | Follow
            culver.mailbox.v1.Weights     | mailbox              | ListMoving Preload
            culver.mailbox.v1.Admission   | frontend-imap        | BeginAttempt EndAttempt
            culver.mailbox.v1.Admission   | frontend-imap        | JudgeStranger AddStranger
            culver.mailbox.v1.Admission   | mailbox              | ListHeld Release
            culver.mailbox.v1.Admission   | mailbox              | JudgeAddress AddToAddress
            culver.mailbox.v1.Dialogues   | frontend-imap lmtp mailbox | Follow
            culver.mailbox.v1.Emails | frontend-imap | State Mailboxes Get Query QueryChanges Changes
            culver.mailbox.v1.Emails | frontend-imap | Set EditMailboxes Add
            culver.mailbox.v1.JmapUsers | frontend-imap | Offers Upload ReadUpload Addresses Submit
            culver.mailbox.v1.JmapUsers | frontend-imap | Vacation SetVacation Subscriptions SetSubscription
            culver.mailbox.v1.Filters     | lmtp                 | Remember NoteUndelivered
            culver.mailbox.v1.Mailboxes   | frontend-imap lmtp   | Create
            culver.mailbox.v1.Mailboxes   | frontend-imap        | List Open Status Delete
            culver.mailbox.v1.Mailboxes   | frontend-imap        | Rename Subscribe Metadata
            culver.mailbox.v1.Mailboxes   | frontend-imap        | SetMetadata Quota
            culver.mailbox.v1.Mailboxes   | frontend-imap        | MyRights Acl SetAcl Owners
            culver.mailbox.v1.Maildrops   | frontend-imap        | Uidls Remove
            culver.mailbox.v1.Messages    | frontend-imap lmtp   | Append SettleAppend
            culver.mailbox.v1.Messages    | frontend-imap        | Fetch Store Expunge Copy Move
            culver.mailbox.v1.Messages    | frontend-imap        | Search SearchMailboxes Sort Thread
            culver.mailbox.v1.Messages    | frontend-imap search | Describe Read
            culver.mailbox.v1.Changes     | frontend-imap        | Since News Vanished Watch
            culver.mailbox.v1.Changes     | search               | Contents Losses KeptContents
            culver.mailbox.v1.Changes     | mailbox              | Announce
            culver.mailbox.v1.Indexes     | search               | Find Plan Write Install Read Drop
            culver.search.v1.Search       | mailbox              | Query Advance Identify Purge
            culver.search.v1.Upkeep       | mailbox              | Inspect Rebuild Verify
            culver.mailbox.v1.Messages             | | Import
            culver.mailbox.v1.Operations  | frontend-http        | Run Upload Download
            culver.mailbox.v1.Administration       | | AddAccount AddAccounts SetPassword SetQuota
            culver.mailbox.v1.Administration       | | DisableAccount EnableAccount RenameAccount
            culver.mailbox.v1.Administration       | | AddAlias RemoveAlias RenewUidValidity
            culver.mailbox.v1.Administration       | | ListAccounts DeleteAccount UndeleteAccount
            culver.mailbox.v1.Administration       | | FindAccount VerifyAccount ShowHistory
            culver.mailbox.v1.Administration       | | RestoreMailboxes UndeleteMessages
            culver.mailbox.v1.Administration       | | BackUp SetRetention ShowLives
            culver.mailbox.v1.GroupAdministration   | | AddToGroup RemoveFromGroup ListGroups
            culver.mailbox.v1.GroupAdministration   | | ListGroup
            culver.mailbox.v1.AccountMoves          | | ReadAccount WriteAccount HoldAccount
            culver.mailbox.v1.AccountMoves          | | ReleaseAccount CheckAccount ReadPast ListPast
            culver.mailbox.v1.Sites | | Steer ListChanges Confirm FetchAccount FetchSnapshot
            culver.mailbox.v1.Sites | | FetchContents FetchRow ListKeys Compare MarkRescued
            culver.mailbox.v1.Following             | | Follow OpenAccount
            culver.mailbox.v1.SessionAdministration | | ListSessions EndSessions
            culver.mailbox.v1.LoginAdministration   | | AddAppPassword ListAppPasswords
            culver.mailbox.v1.LoginAdministration   | | RevokeAppPassword SetSecondFactor ListLogins
            culver.mailbox.v1.LoginAdministration   | | SetActsForOthers AddRestrictedAppPassword
            culver.mailbox.v1.LimitAdministration   | | ListHeldLogins ReleaseLogins
            culver.mailbox.v1.SearchAdministration  | | ShowIndex RebuildIndex VerifyIndex
            """;

    private static final Map<String, Set<ProcessRole>> CALLERS = parse();

    private MethodCallers() {}

    private static Map<String, Set<ProcessRole>> parse() {
        Map<String, Set<ProcessRole>> callers = new HashMap<>();
        LIST.lines()
                .forEach(line -> {
                    String[] parts = line.split("\\|", -1);
                    Set<ProcessRole> roles =
                            words(parts[1]).stream()
                                    .map(role -> ProcessRole.parse(role).orElseThrow())
                                    .collect(Collectors.toUnmodifiableSet());
                    words(parts[2])
                            .forEach(method -> callers.put(parts[0].strip() + "/" + method, roles));
                });
        return Map.copyOf(callers);
    }

    private static Set<String> words(String text) {
        return Arrays.stream(text.split(" "))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the role may call the method. No role may call a method that is not listed. */
    public static boolean allow(ProcessRole caller, MethodDescriptor<?, ?> method) {
        return CALLERS.getOrDefault(method.getFullMethodName(), Set.of()).contains(caller);
    }

    /** The full names of all methods in the list. */
    public static Set<String> listed() {
        return CALLERS.keySet();
    }
}
