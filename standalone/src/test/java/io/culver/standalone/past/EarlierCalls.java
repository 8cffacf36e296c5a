package io.culver.standalone.past;

import com.google.protobuf.ByteString;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.proto.QuotaCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.DeleteAccountRequest;
import io.culver.proto.mailbox.v1.SetPasswordRequest;
import io.culver.proto.mailbox.v1.SetQuotaRequest;
import io.culver.standalone.administration.AdministrationClient;
import java.util.Map;

/** Changes accounts on a server of any version; earlier ones run no operations. */
public final class EarlierCalls {
    private final AdministrationClient client;

    public EarlierCalls(AdministrationClient client) {
        this.client = client;
    }

    public void setPassword(LoginName login, String password) {
        var request = SetPasswordRequest.newBuilder().setLogin(login.value());
        calls().setPassword(request.setPassword(ByteString.copyFromUtf8(password)).build());
    }

    public void setQuota(LoginName login, Map<QuotaResource, QuotaSetting> settings) {
        var request = SetQuotaRequest.newBuilder().setLogin(login.value());
        calls().setQuota(request.addAllSettings(QuotaCodec.encode(settings)).build());
    }

    public void deleteAccount(LoginName login) {
        calls().deleteAccount(DeleteAccountRequest.newBuilder().setLogin(login.value()).build());
    }

    private AdministrationGrpc.AdministrationBlockingStub calls() {
        return AdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE);
    }
}
