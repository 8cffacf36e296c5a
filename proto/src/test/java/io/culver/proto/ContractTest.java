package io.culver.proto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.AddAccountRequest;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.EmailStateRequest;
import io.culver.proto.mailbox.v1.EndAttemptRequest;
import io.culver.proto.mailbox.v1.FindIndexRequest;
import io.culver.proto.mailbox.v1.FollowRequest;
import io.culver.proto.mailbox.v1.GrantClaims;
import io.culver.proto.mailbox.v1.HasRoomRequest;
import io.culver.proto.mailbox.v1.JmapUserRequest;
import io.culver.proto.mailbox.v1.KnownDialogueRules;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.culver.proto.mailbox.v1.PastLogins;
import io.culver.proto.mailbox.v1.ProbeRequest;
import io.culver.proto.mailbox.v1.RememberRequest;
import io.culver.proto.mailbox.v1.RunJobRequest;
import io.culver.proto.mailbox.v1.RunRequest;
import io.culver.proto.mailbox.v1.SessionQuery;
import io.culver.proto.mailbox.v1.SinceRequest;
import io.culver.proto.mailbox.v1.SiteKey;
import io.culver.proto.mailbox.v1.UidlsRequest;
import io.culver.proto.model.v1.ModelProto;
import io.culver.proto.search.v1.QueryRequest;
import io.culver.proto.storage.v1.CheckpointProto;
import io.culver.proto.storage.v1.CredentialProto;
import io.culver.proto.storage.v1.DomainProto;
import io.culver.proto.storage.v1.EntryProto;
import io.culver.proto.storage.v1.IndexProto;
import io.culver.proto.storage.v1.IntentProto;
import io.culver.proto.storage.v1.KeysProto;
import io.culver.proto.storage.v1.LoginsProto;
import io.culver.proto.storage.v1.ParcelProto;
import io.culver.proto.storage.v1.ReceiversProto;
import io.culver.proto.storage.v1.SortKeysProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Processes of the last release and of this one understand each other, and stored messages of all
 * releases can be read. {@code contract.txt} records what they rely on; {@code -Dcontract=rewrite}
 * adds new fields to it.
 *
 * <p>gRPC is spoken only between Culver's own processes. So the lines of a method, and of messages
 * that are never stored, may be deleted by hand once the last release does not use them. The number
 * of a removed field is reserved.
 */
class ContractTest {
    private static final Path SOURCES = Path.of("src/main/proto");
    private static final Path PROMISED = Path.of("src/test/resources/contract.txt");
    static final List<FileDescriptor> FILES =
            List.of(
                    ModelProto.getDescriptor(),
                    ProbeRequest.getDescriptor().getFile(),
                    AddAccountRequest.getDescriptor().getFile(),
                    AccountParts.getDescriptor().getFile(),
                    EndAttemptRequest.getDescriptor().getFile(),
                    SinceRequest.getDescriptor().getFile(),
                    RunJobRequest.getDescriptor().getFile(),
                    LogInRequest.getDescriptor().getFile(),
                    GrantClaims.getDescriptor().getFile(),
                    RunRequest.getDescriptor().getFile(),
                    RememberRequest.getDescriptor().getFile(),
                    ListRequest.getDescriptor().getFile(),
                    AppendRequest.getDescriptor().getFile(),
                    FindIndexRequest.getDescriptor().getFile(),
                    SessionQuery.getDescriptor().getFile(),
                    KnownDialogueRules.getDescriptor().getFile(),
                    FollowRequest.getDescriptor().getFile(),
                    SiteKey.getDescriptor().getFile(),
                    UidlsRequest.getDescriptor().getFile(),
                    EmailStateRequest.getDescriptor().getFile(),
                    JmapUserRequest.getDescriptor().getFile(),
                    HasRoomRequest.getDescriptor().getFile(),
                    NodeWeight.getDescriptor().getFile(),
                    PastLogins.getDescriptor().getFile(),
                    QueryRequest.getDescriptor().getFile(),
                    CheckpointProto.getDescriptor(),
                    DomainProto.getDescriptor(),
                    EntryProto.getDescriptor(),
                    IndexProto.getDescriptor(),
                    CredentialProto.getDescriptor(),
                    IntentProto.getDescriptor(),
                    KeysProto.getDescriptor(),
                    LoginsProto.getDescriptor(),
                    ReceiversProto.getDescriptor(),
                    ParcelProto.getDescriptor(),
                    SortKeysProto.getDescriptor());

    @Test
    void keepsWhatWasPromised() throws IOException {
        Contract promised = Contract.parse(Files.readAllLines(PROMISED));
        Contract current = Contract.of(FILES);
        assertEquals(
                List.of(),
                promised.brokenBy(current),
                "removed, renumbered or changed: keep the number or reserve it");
        if ("rewrite".equals(System.getProperty("contract"))) {
            Files.write(PROMISED, current.toLines());
        } else if (!promised.toLines().equals(current.toLines())) {
            fail("the contract has grown: run with -Dcontract=rewrite");
        }
    }

    @Test
    void coversEveryFile() throws IOException {
        try (Stream<Path> sources = Files.walk(SOURCES)) {
            Set<String> written =
                    sources.filter(Files::isRegularFile)
                            .map(file -> SOURCES.relativize(file).toString().replace('\\', '/'))
                            .collect(Collectors.toSet());
            assertEquals(
                    written,
                    FILES.stream().map(FileDescriptor::getFullName).collect(Collectors.toSet()));
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "kept, M 1 = uint32 a, 0",
        "reserved, M 1 = reserved, 0",
        "renamed, M 1 = uint32 b, 1",
        "retyped, M 1 = string a, 1",
        "renumbered, M 2 = uint32 a, 1"
    })
    void detectsBrokenPromises(String change, String now, int broken) {
        Contract before = Contract.parse(List.of("M 1 = uint32 a"));
        Contract after = Contract.parse(List.of(now, "M 3 = string added"));
        assertEquals(broken, before.brokenBy(after).size(), change);
    }
}
