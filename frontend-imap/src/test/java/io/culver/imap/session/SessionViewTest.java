package io.culver.imap.session;

import io.culver.imap.host.CulverHost;
import io.culver.testkit.imap.ImapClient;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;

/**
 * Several sessions change one mailbox at the same time and pipeline commands. At every moment, the
 * state of a client must follow from the responses that it received, and in the end all clients
 * must agree with the mailbox.
 *
 * <p>{@code -Dview.steps=1000000 -Dview.seed=N} runs longer. The seed determines what the sessions
 * send, but not how the commands interleave.
 *
 * <p>Rules E2, E10, F6, G1, G2, G3, G4, G5, G6, K12.
 */
@Tag("slow")
class SessionViewTest {

    private static final CulverHost HOST = new CulverHost(Optional.empty());
    private static final int STEPS = Integer.getInteger("view.steps", 2_000);
    private static final int FIRST_SEED = Integer.getInteger("view.seed", 1);
    private static final int SESSIONS = 4;
    private static final int PAUSE = 150;

    @AfterAll
    static void stop() {
        HOST.close();
    }

    @RepeatedTest(3)
    void clientsAgreeWithTheMailbox(RepetitionInfo repetition) {
        int seed = FIRST_SEED + repetition.getCurrentRepetition() - 1;
        HOST.newAccount();
        try (ImapClient reference = connect()) {
            reference.command("CREATE Other").orThrow();
            run(new SplittableRandom(seed), reference);
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }

    private static void run(RandomGenerator random, ImapClient reference) {
        List<ModelClient> sessions =
                IntStream.range(0, SESSIONS).mapToObj(i -> session(i, random)).toList();
        try {
            int sent = 0;
            for (int turn = 1; sent < STEPS; turn++) {
                sent += sessions.get(random.nextInt(SESSIONS)).step();
                if (turn % PAUSE == 0) {
                    compare(sessions, reference);
                }
            }
            compare(sessions, reference);
        } finally {
            sessions.forEach(ModelClient::close);
        }
    }

    private static void compare(List<ModelClient> sessions, ImapClient reference) {
        sessions.forEach(ModelClient::drain);
        sessions.forEach(ModelClient::settle);
        List<ClientView.Row> rows = ModelClient.rows(reference);
        sessions.forEach(session -> session.assertAgreesWith(rows));
    }

    /** Uses IMAP4rev1 or IMAP4rev2, each with and without QRESYNC. */
    private static ModelClient session(int number, RandomGenerator random) {
        ImapClient client = connect();
        if (number % 2 == 1) {
            client.command("ENABLE IMAP4rev2").orThrow();
        }
        if (number >= 2) {
            client.command("ENABLE QRESYNC").orThrow();
        }
        return new ModelClient(client, random);
    }

    private static ImapClient connect() {
        ImapClient client = HOST.connect();
        client.read();
        HOST.login(client);
        return client;
    }
}
