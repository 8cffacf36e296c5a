package io.culver.simulation;

import io.culver.imap.session.ClientChannel;
import io.culver.imap.session.Input;
import io.culver.imap.session.InputHandler;
import io.culver.model.OpId;
import io.culver.simulation.net.Link;
import io.culver.simulation.net.Pipe;
import io.culver.simulation.time.Scheduler;
import io.culver.simulation.time.SimulatedProcess;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to a front end. Like the real one, it handles one input at a time and
 * delivers responses in order, after some delay.
 */
public final class ClientConnection implements ClientChannel {
    private final Scheduler scheduler;
    private final FrontEnd frontEnd;
    private final Pipe toServer;
    private final Pipe toClient;
    private final Client client;
    private final InputHandler handler;
    private final Deque<Input> inputs = new ArrayDeque<>();
    private boolean isRunning;
    private boolean isPaused;
    private boolean isClosed;
    private Consumer<OpId> opIds = op -> {};

    /** Receives what arrives at the client. */
    public interface Client {
        /** Octets have arrived. */
        void receive(String octets);

        /** The connection is lost. */
        void lose();
    }

    public ClientConnection(
            Scheduler scheduler, FrontEnd frontEnd, SimulatedProcess clientProcess, Client client) {
        this.scheduler = scheduler;
        this.frontEnd = frontEnd;
        this.client = client;
        Link link = new Link();
        toServer = new Pipe(scheduler, link, frontEnd.process());
        toClient = new Pipe(scheduler, link, clientProcess);
        handler = new InputHandler(frontEnd.sessions(), false, this);
        frontEnd.connected(() -> clientProcess.spawn(client::lose));
        offer(new Input.Connected());
    }

    /**
     * Sends a command, or a line that the server waits for.
     *
     * @param operationIds receives the ids of the operations that the command starts
     */
    public void send(Input line, Consumer<OpId> operationIds) {
        toServer.send(() -> {
            opIds = operationIds;
            offer(line);
        });
    }

    /** Closes the connection without LOGOUT. */
    public void drop() {
        toServer.send(() -> offer(new Input.Disconnected()));
    }

    private void offer(Input input) {
        inputs.addLast(input);
        start();
    }

    private void start() {
        if (!isRunning && !isPaused) {
            isRunning = true;
            frontEnd.process().spawn(this::run);
        }
    }

    private void run() {
        for (Input input = next(); input != null; input = next()) {
            Input taken = input;
            frontEnd.runStep(op -> opIds.accept(op), () -> handler.on(taken));
        }
        isRunning = false;
    }

    private @Nullable Input next() {
        return isPaused ? null : inputs.pollFirst();
    }

    @Override
    public String name() {
        return "simulated";
    }

    @Override
    public InetSocketAddress address() {
        return frontEnd.clientAddress();
    }

    @Override
    public Optional<String> tlsProtocol() {
        return Optional.empty();
    }

    @Override
    public void write(byte[] octets) {
        String text = new String(octets, StandardCharsets.ISO_8859_1);
        toClient.send(() -> client.receive(text));
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            toClient.send(client::lose);
        }
    }

    @Override
    public void pause(Duration time) {
        isPaused = true;
        scheduler.at(
                time,
                () -> {
                    isPaused = false;
                    inputs.addFirst(new Input.Resumed());
                    start();
                });
    }

    @Override
    public boolean hasMessageNumbersQueued() {
        return inputs.stream()
                .anyMatch(input -> input instanceof Input.Line line && line.usesNumbers());
    }

    @Override
    public void end(Input.LoginEnded input) {
        offer(input);
    }

    @Override
    public void enqueue(Input input) {
        offer(input);
    }

    @Override
    public void enqueue(Input input, Duration delay) {
        scheduler.at(delay, () -> offer(input));
    }

    @Override
    public void startTls() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void compress() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void returnToUnauthenticated() {
        throw new UnsupportedOperationException();
    }
}
