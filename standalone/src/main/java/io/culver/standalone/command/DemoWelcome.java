package io.culver.standalone.command;

import io.culver.imap.ImapFrontend;
import io.culver.lmtp.LmtpFrontend;
import io.culver.model.HostPort;
import io.culver.node.feature.past.TimelineRow;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.Pop3Ports;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Prints how to use a demo, with commands that work as they are printed.
 *
 * @param password empty if it is not known; curl asks for it then
 * @param address for which the account gets mail
 * @param token of an administrator, for HTTP
 * @param data the directory by which commands find the demo
 * @param accident the row of the timeline that is there to be undone
 */
record DemoWelcome(
        String login,
        String password,
        String address,
        String token,
        Path data,
        Optional<TimelineRow> accident) {

    /** Where a client on this machine reaches IMAP over TLS. */
    static InetSocketAddress tlsAddress(CulverServer server) {
        return reachable(imap(server).tlsAddress().orElseThrow());
    }

    private static ImapFrontend imap(CulverServer server) {
        return server.frontend()
                .orElseThrow(() -> new ConfigurationException("demo needs the role all"));
    }

    void print(CulverServer server, PrintWriter out) {
        ImapFrontend imap = imap(server);
        InetSocketAddress tls = tlsAddress(server);
        out.printf(
                "  account   %s%n  password  %s%n",
                login, password.isEmpty() ? "(as before)" : password);
        out.printf(
                "  IMAP      %s port %s with TLS",
                tls.getAddress().getHostAddress(), tls.getPort());
        imap.address().ifPresent(at -> out.printf(", or port %s with STARTTLS", at.getPort()));
        server.pop3()
                .flatMap(Pop3Ports::tlsAddress)
                .ifPresent(at -> out.printf("%n  POP3      %s with TLS", text(at)));
        server.lmtp()
                .flatMap(LmtpFrontend::port)
                .ifPresent(
                        at -> out.printf("%n  LMTP      %s takes mail for %s", text(at), address));
        server.auth()
                .ifPresent(at -> out.printf("%n  Auth      %s checks logins for an MTA", text(at)));
        server.lookup()
                .ifPresent(at ->
                        out.printf("%n  Lookup    %s checks addresses for Postfix", text(at)));
        server.scripts()
                .ifPresent(at -> out.printf("%n  Sieve     %s takes mail filters", text(at)));
        server.http()
                .ifPresent(at -> out.printf("%n  Console   %s/%n  token     %s", url(at), token));
        out.printf("%n  (the certificate is self-signed: your client must accept it)%n%n");

        String curl = "curl -k --user " + word(password.isEmpty() ? login : login + ":" + password);
        out.printf("Read mail:%n%n  %s %s%n", curl, word("imaps://" + text(tls) + "/"));
        out.printf("  %s 'imaps://%s/INBOX;MAILINDEX=1'%n%n", curl, text(tls));
        server.lmtp().flatMap(LmtpFrontend::port).ifPresent(at -> printSending(at, out));
        server.http()
                .ifPresent(at ->
                        out.printf(
                                "Steer it:%n%n  curl -k -H 'Authorization: Bearer %s' %s%n%n",
                                token, word(url(at) + "/api/v1/account/list")));
        server.jmap()
                .ifPresent(at ->
                        out.printf(
                                "Begin with JMAP:%n%n  %s %s%n%n",
                                curl, word(url(at) + "/.well-known/jmap")));
        accident.ifPresent(row -> printAccident(row, server, out));
        out.printf("Ctrl-C stops it.%n");
    }

    private void printAccident(TimelineRow row, CulverServer server, PrintWriter out) {
        out.printf("A phone has deleted %s messages from %s. ", row.messages(), row.mailbox());
        server.http()
                .ifPresentOrElse(
                        at ->
                                out.printf(
                                        "To see and undo that, log in as %s at %s/, or run:%n%n",
                                        login, url(at)),
                        () -> out.printf("To see and undo that, run:%n%n"));
        String account = "--data " + word(data.toAbsolutePath().toString()) + " " + word(login);
        out.printf("  ./culver timeline show %s%n", account);
        out.printf("  ./culver timeline undo %s %s%n%n", account, row.id());
    }

    /** Curl speaks no LMTP, but passes lines on. */
    private void printSending(InetSocketAddress lmtp, PrintWriter out) {
        boolean isAscii = address.chars().allMatch(it -> it < 128);
        out.printf("Send it a message:%n%n");
        out.printf(
                "  printf '%%s\\r\\n' 'LHLO me' 'MAIL FROM:<me@example.org>%s' %s DATA 'Subject: Hello' ''"
                        + " 'It works.' . QUIT | curl -s %s%n%n",
                isAscii ? "" : " SMTPUTF8",
                word("RCPT TO:<" + address + ">"),
                word("telnet://" + text(lmtp)));
    }

    private static String url(InetSocketAddress http) {
        return (reachable(http).getAddress().isLoopbackAddress() ? "http://" : "https://")
                + text(http);
    }

    private static String text(InetSocketAddress listening) {
        return HostPort.text(reachable(listening));
    }

    private static InetSocketAddress reachable(InetSocketAddress listening) {
        return listening.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), listening.getPort())
                : listening;
    }

    /** The text as one word of a shell. */
    private static String word(String text) {
        return text.matches("[\\w@:./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
