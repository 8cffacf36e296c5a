package io.culver.perf.server;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.HostPort;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import io.culver.node.feature.standby.AddSite;
import io.culver.node.feature.standby.FollowSite;
import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.TcpLink;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/** The processes of one site. */
public interface RunningSite extends Closeable {
    InetSocketAddress imap();

    InetSocketAddress lmtp();

    /** Over which the other site reaches this one. */
    TcpLink link();

    /** Of the process that takes the commands. */
    Path data();

    AdministrationClient client();

    /** Kills the process that takes the commands. */
    void kill() throws IOException;

    void start() throws IOException, InterruptedException;

    @CanIgnoreReturnValue
    default <R extends Record> R run(Operation<?, R> operation) {
        return new OperationsClient(client().channel()).run(operation);
    }

    /** With the password of {@link TestAccount}. */
    default void addAccounts(List<String> names) {
        AccountUploads.add(
                data(),
                names,
                "{SHA256}"
                        + Base64.getEncoder()
                                .encodeToString(
                                        Sha256.create()
                                                .digest(
                                                        TestAccount.PASSWORD.getBytes(
                                                                StandardCharsets.UTF_8))));
    }

    default void follow(RunningSite primary) {
        follow(primary, primary.run(new AddSite("other")).invitation());
    }

    default void follow(RunningSite primary, Secret invitation) {
        try {
            StoredFile file =
                    new OperationsClient(client().channel())
                            .upload("invitation", new ByteArrayInputStream(invitation.reveal()));
            run(new FollowSite(HostPort.text(primary.link().address()), file, false));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the standby has all that was acknowledged so far, as this site knows. */
    default void awaitComplete() throws InterruptedException {
        Instant now = Instant.now();
        for (SiteStatus it = run(new ShowSite());
                it.leftOut() > 0 || it.complete().filter(now::isBefore).isEmpty();
                it = run(new ShowSite())) {
            if (now.plus(Duration.ofMinutes(15)).isBefore(Instant.now())) {
                throw new IllegalStateException("the standby does not catch up: " + it);
            }
            Thread.sleep(Duration.ofMillis(100));
        }
    }

    default ImapClient logIn(String name) {
        ImapClient session = ImapClient.connect(imap());
        session.read();
        session.login(name, TestAccount.PASSWORD).orThrow();
        return session;
    }
}
