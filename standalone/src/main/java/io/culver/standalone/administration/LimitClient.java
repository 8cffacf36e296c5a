package io.culver.standalone.administration;

import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.login.DelayedLogins;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.LimitAdministrationGrpc;
import io.culver.proto.mailbox.v1.ListHeldLoginsRequest;
import io.culver.proto.mailbox.v1.ReleaseLoginsRequest;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Lists and releases login attempts that are held back because of wrong passwords. */
public final class LimitClient {
    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}|[0-9a-fA-F:.]*:.*");

    private final AdministrationClient client;

    public LimitClient(AdministrationClient client) {
        this.client = client;
    }

    /**
     * The combined response of all nodes that responded.
     *
     * @param silentNodes the number of nodes that did not respond
     */
    public record Answer<T>(T value, int silentNodes) {}

    public Answer<List<DelayedLogins>> list() {
        var response =
                ServiceCalls.read(
                        () -> calls().listHeldLogins(ListHeldLoginsRequest.getDefaultInstance()));
        return new Answer<>(
                response.getHeldList().stream().map(ThrottleCodec::decode).toList(),
                response.getSilentNodes());
    }

    /**
     * Forgets the wrong passwords of a user or an address.
     *
     * @return whether there were any
     */
    public Answer<Boolean> release(String userOrAddress) {
        var request = ReleaseLoginsRequest.newBuilder().setLogin(counted(userOrAddress)).build();
        var response = ServiceCalls.read(() -> calls().releaseLogins(request)); // can be repeated
        return new Answer<>(response.getReleased(), response.getSilentNodes());
    }

    /** The name under which the wrong passwords are counted. */
    private static String counted(String userOrAddress) {
        if (userOrAddress.indexOf('/') >= 0) {
            return Network.parse(userOrAddress).toString();
        }
        return ADDRESS.matcher(userOrAddress).matches()
                ? Network.ofSite(InetAddress.ofLiteral(userOrAddress)).toString()
                : new LoginName(userOrAddress).unicode().value();
    }

    private LimitAdministrationGrpc.LimitAdministrationBlockingStub calls() {
        return LimitAdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
    }
}
