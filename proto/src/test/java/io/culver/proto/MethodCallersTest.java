package io.culver.proto;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.IndexesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.SubmissionGrpc;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.culver.proto.trust.MethodCallers;
import io.culver.proto.trust.ProcessRole;
import io.grpc.MethodDescriptor;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MethodCallersTest {
    /** Somebody must decide who may call a new method, and whether a standby serves it. */
    @Test
    void listsAllMethods() {
        Set<String> all =
                ContractTest.FILES.stream()
                        .flatMap(file -> file.getServices().stream())
                        .flatMap(service -> service.getMethods().stream())
                        .map(method -> method.getService().getFullName() + "/" + method.getName())
                        .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(all, new TreeSet<>(MethodCallers.listed()));
    }

    @Test
    void opensOnlyWhatARoleNeeds() {
        assertCallers(DirectoryGrpc.getLogInMethod(), ProcessRole.FRONTEND_IMAP);
        assertCallers(AdmissionGrpc.getJudgeAddressMethod(), ProcessRole.MAILBOX);
        assertCallers(MessagesGrpc.getReadMethod(), ProcessRole.FRONTEND_IMAP, ProcessRole.SEARCH);
        assertCallers(MessagesGrpc.getAppendMethod(), ProcessRole.FRONTEND_IMAP, ProcessRole.LMTP);
        assertCallers(DirectoryGrpc.getFindRecipientMethod(), ProcessRole.LMTP);
        assertCallers(SubmissionGrpc.getLogInMethod(), ProcessRole.LMTP);
        assertCallers(MessagesGrpc.getStoreMethod(), ProcessRole.FRONTEND_IMAP);
        assertCallers(ChangesGrpc.getAnnounceMethod(), ProcessRole.MAILBOX);
        assertCallers(SweepingGrpc.getSweepMethod(), ProcessRole.MAILBOX);
        assertCallers(IndexesGrpc.getKeyMethod(), ProcessRole.SEARCH);
        assertCallers(AdministrationGrpc.getAddAccountMethod());
    }

    private static void assertCallers(MethodDescriptor<?, ?> method, ProcessRole... roles) {
        assertEquals(
                Set.of(roles),
                Arrays.stream(ProcessRole.values())
                        .filter(role -> MethodCallers.allow(role, method))
                        .collect(Collectors.toSet()));
    }
}
