package io.culver.imap.netty;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.admission.ClientAddress;
import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.protocol.Status;
import io.culver.imap.session.ClientChannel;
import io.culver.imap.session.Input;
import io.culver.imap.session.InputHandler;
import io.culver.model.AccountId;
import io.culver.model.Network;
import io.culver.model.Octets;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.culver.runtime.schedule.Effort;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslCompletionEvent;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection: the last handler of its channel's pipeline. It passes inputs from the
 * event loop to the session, and the session's responses to the channel.
 *
 * <p>The event loop and the session use different threads. A field that only one of the two may use
 * has a comment that says so.
 */
@SuppressWarnings("FutureReturnValueIgnored") // of close: there is nothing to do after it
final class ImapConnection extends ChannelInboundHandlerAdapter
        implements ClientChannel, UnauthenticatedConnections.Member {

    private static final Logger log = LoggerFactory.getLogger(ImapConnection.class);

    private final Channel channel;
    private final ClientAddress client;
    private final Optional<String> endedTls;
    private final ServerContext server;
    private final boolean isImplicitTls;
    private final InputHandler handler;
    private final FrameDecoder decoder;
    private final TransferClient transfers;
    private final ChannelOutput output;
    private final InputQueue queue;
    private final ConnectionTimers timers;
    private final ReadControl reading;
    private final TransportLayers layers;
    private final DisconnectProbe disconnects;

    /** Whether the limits for logged-in users apply. Written by the session only. */
    private boolean isTrusted;

    /** Whether the limit on unauthenticated connections applies. Event loop only. */
    private boolean isCounted;

    /**
     * @param isImplicitTls whether the connection begins with TLS, as on port 993. RFC 8314 §3.2
     * @param admission has counted this connection
     */
    ImapConnection(
            Channel channel,
            Arrival arrival,
            boolean isImplicitTls,
            AdmissionControl admission,
            ServerContext server) {
        this.channel = channel;
        this.client =
                new ClientAddress(
                        arrival.from(), admission, arrival.mayNameClient(), this::endExemption);
        this.endedTls = arrival.endedTls();
        this.server = server;
        this.isImplicitTls = isImplicitTls;
        this.isCounted = !client.isExempt();
        Timeouts timeouts = server.timeouts();
        LimitHits hits = server.sessions().hits();
        this.handler =
                new InputHandler(server.sessions(), isImplicitTls || endedTls.isPresent(), this);
        this.queue = new InputQueue(server.threads(), this::handle, this::whenIdle);
        this.reading =
                new ReadControl(
                        channel, queue, it -> handler.isReady(it, channel.bytesBeforeUnwritable()));
        this.transfers =
                new TransferClient(TransferMemory.OF_THIS_PROCESS, network(), this::loseMemory);
        this.decoder =
                new FrameDecoder(
                        server.sessions().grammar(),
                        reading::isQueueFull,
                        this::isSettled,
                        server.uploads(),
                        timeouts.stall(),
                        hits,
                        transfers);
        this.output = new ChannelOutput(channel, timeouts.stall(), hits, transfers);
        this.layers = new TransportLayers(channel, server, decoder);
        this.disconnects = new DisconnectProbe(channel, layers);
        this.timers =
                new ConnectionTimers(
                        channel.eventLoop(),
                        timeouts,
                        this::interrupt,
                        queue::isBusy,
                        server.clock());
    }

    private Network network() {
        return Network.ofClient(client.current().getAddress());
    }

    /** No refusal can be sent, because the client is within a command or a response. */
    private void loseMemory() {
        server.sessions().hits().count(ClientLimit.TRANSFER_MEMORY);
        channel.close();
    }

    /** Adds the handlers to the channel's pipeline. */
    void install() {
        if (isImplicitTls) {
            layers.beginWithTls();
        }
        channel.pipeline().addLast(decoder, this);
        countUnauthenticated();
    }

    private void countUnauthenticated() {
        if (isCounted) {
            server.unauthenticated()
                    .add(this)
                    .ifPresent(UnauthenticatedConnections.Member::crowdOut);
        }
    }

    private void endExemption() {
        onEventLoop(() -> {
            isCounted = true;
            if (channel.isActive()) {
                countUnauthenticated();
            }
        });
    }

    /** Ends the connection, which has begun with a PROXY header that it may not send. */
    void refuseProxyHeader() {
        if (layers.canSend()) {
            Status bye = Status.bye("This address may not send a PROXY header");
            queue.add(new Input.Rejected(Optional.empty(), Optional.empty(), bye, true));
        } else {
            channel.close();
        }
    }

    private void handle(Input input) {
        try {
            Effort.of(() -> !channel.isActive()).run(() -> output.during(() -> handler.on(input)));
        } catch (RuntimeException | Error bug) {
            log.atError().setCause(bug).log("Session failed; its client is disconnected");
            channel.close();
        }
        if (input instanceof Input.Line line) {
            line.frame().release();
            if (line.changesTransport()) {
                channel.eventLoop().execute(this::continueAfterTransportChange);
            }
        } else if (input instanceof Input.Disconnected && !channel.isActive()) {
            transfers.close(); // not earlier: an upload that has arrived is still stored
        }
        reading.resumeIfRoom();
    }

    /** Lets framing continue, which may wait for the result of a login. */
    private void whenIdle() {
        if (!isTrusted && channel.isActive()) {
            reading.resume();
        }
    }

    /** Whether everything sent so far has been answered, and has not logged the client in. */
    private boolean isSettled() {
        // After a login the decoder is about to get other limits.
        return reading.isSettled() && !isTrusted;
    }

    private void continueAfterTransportChange() {
        decoder.transportSettled();
        channel.pipeline().fireUserEventTriggered(Resume.READING);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!isImplicitTls) {
            queue.add(new Input.Connected());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        timers.heard();
        reading.add((Input) message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading.endRead(decoder, layers);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == Resume.READING) {
            reading.endRead(decoder, layers);
        } else if (event == ChannelInputShutdownEvent.INSTANCE) {
            reading.enqueueArrived();
            disconnects.probe();
        } else if (event instanceof SslCompletionEvent result && layers.complete(result)) {
            queue.add(isImplicitTls ? new Input.Connected() : new Input.Encrypted());
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        output.wake();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        timers.stop();
        output.wake();
        server.unauthenticated().remove(this);
        disconnects.closed();
        queue.interrupt(new Input.Disconnected());
    }

    @Override
    public void onDisconnect(Runnable act) {
        disconnects.listen(act);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        log.atDebug()
                .addKeyValue(LogFacts.SESSION, name())
                .setCause(failure)
                .log("Connection failed");
        channel.close();
    }

    @Override
    public String name() {
        return channel.id().asShortText();
    }

    @Override
    public InetSocketAddress address() {
        return client.current();
    }

    @Override
    public Optional<ClientAddress> source() {
        return Optional.of(client);
    }

    @Override
    public Optional<String> tlsProtocol() {
        return endedTls.or(() -> layers.tls().map(each -> each.session().getProtocol()));
    }

    @Override
    public Optional<Octets> channelBinding(String type) {
        return clientsTls().flatMap(each -> each.channelBinding(type));
    }

    @Override
    public List<Octets> certificates() {
        return clientsTls().map(TlsSession::clientCertificates).orElse(List.of());
    }

    /** If a proxy has ended the client's TLS, a second session proves nothing about the client. */
    private Optional<TlsSession> clientsTls() {
        return layers.tls().filter(_ -> endedTls.isEmpty());
    }

    @Override
    public void write(byte[] octets) {
        trustAfterLogin();
        output.write(octets);
    }

    @Override
    public void write(byte[] buffer, int length) {
        trustAfterLogin();
        output.copy(buffer, length);
    }

    @Override
    public void write(byte[] buffer, int length, byte[] octets) {
        trustAfterLogin();
        output.write(Arrays.copyOf(buffer, length), octets);
    }

    private void trustAfterLogin() {
        if (!isTrusted && handler.isLoggedIn()) {
            isTrusted = true;
            // Before the client reads that it is logged in: it may send a large message next.
            AccountId user = handler.user().orElseThrow();
            transfers.chargeTo(user);
            channel.eventLoop().execute(() -> trust(user));
        }
    }

    private void trust(AccountId user) {
        server.unauthenticated().remove(this);
        decoder.trust();
        if (server.sessions().grammar().dialect().isLineByLine()) {
            // Responses to pipelined commands share packets. Not earlier, as STLS relies on its
            // flush.
            channel.pipeline()
                    .addLast(new FlushConsolidationHandler(FrontendLimits.QUEUED_COMMANDS, true));
        }
        timers.loggedIn(user.value().hashCode());
        channel.pipeline().fireUserEventTriggered(Resume.READING);
    }

    @Override
    public void startTls() {
        onEventLoop(layers::startTls);
    }

    @Override
    public void compress() {
        onEventLoop(() -> {
            if (channel.isActive()) {
                layers.compress();
            }
        });
    }

    @Override
    public void returnToUnauthenticated() {
        isTrusted = false;
        transfers.chargeTo(network());
        onEventLoop(() -> {
            if (channel.isActive()) {
                decoder.revokeTrust();
                timers.loggedOut();
                countUnauthenticated();
                layers.endCompression();
            }
        });
    }

    /** Waits until the change is made. */
    private void onEventLoop(Runnable change) {
        channel.eventLoop().submit(change).syncUninterruptibly();
    }

    @Override
    public void close() {
        if (channel.isActive()) {
            // A client that does not read would keep the connection open for ever. Scheduled first:
            // a server that stops accepts no tasks after its last connection is closed.
            after(FrontendLimits.LINGER, () -> channel.close());
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void pause(Duration time) {
        queue.pause();
        after(time, () -> queue.resume(new Input.Resumed()));
    }

    /**
     * Enqueues an input that may end the session, and ends a pause. Closes the connection if no
     * response can be sent yet.
     */
    void interrupt(Input input) {
        if (layers.canSend()) {
            queue.interrupt(input);
        } else {
            channel.close();
        }
    }

    @Override
    public void end(Input.LoginEnded input) {
        if (channel.isActive()) {
            queue.addFirst(input);
            Duration left =
                    input.awaitsCommand()
                            ? FrontendLimits.LAST_COMMAND_OF_TOKEN
                            : FrontendLimits.LAST_COMMAND;
            ScheduledFuture<?> closing =
                    channel.eventLoop()
                            .schedule(
                                    () -> channel.close(), left.toMillis(), TimeUnit.MILLISECONDS);
            channel.closeFuture()
                    .addListener(_ ->
                            closing.cancel(false)); // or it would keep this connection's memory
        }
    }

    @Override
    public void crowdOut() {
        interrupt(new Input.CrowdedOut());
    }

    /** Whether a command runs or waits. */
    boolean isBusy() {
        return queue.isBusy();
    }

    @Override
    public boolean hasMessageNumbersQueued() {
        return queue.contains(input -> input instanceof Input.Line line && line.usesNumbers());
    }

    @Override
    public void enqueue(Input input) {
        queue.add(input);
    }

    @Override
    public void enqueue(Input input, Duration delay) {
        after(delay, () -> queue.add(input));
    }

    private void after(Duration delay, Runnable task) {
        channel.eventLoop().schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
    }
}
