package io.culver.node.admin.domain;

import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailServers;
import io.culver.model.PublicServer;
import io.culver.node.frame.access.ConsoleConfig;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** RFC 6186 §3, RFC 8314 §5.1 */
@Description(
        name = "domain dns",
        audit = "show-dns-records",
        right = Right.LOOKUP,
        reads = true,
        text =
                "Prints the DNS records by which mail clients find the servers of a domain, as lines of a zone file.")
public record ShowDnsRecords(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain,
        @Argument(
                        option = "--mx",
                        label = "HOST",
                        text =
                                "Your MTA's name, in a domain of your own. Mail clients then find the servers by the MX and SRV records, so DOMAIN needs no certificate.")
                Optional<DomainName> mx)
        implements Operation<DomainTopic, ShowDnsRecords.Zone> {
    private static final int HTTPS = 443;

    /**
     * The result.
     *
     * @param certificateNames those that the HTTP front end needs in its certificates
     */
    public record Zone(List<DnsRecord> records, List<String> certificateNames) {}

    public record DnsRecord(String name, String type, String value) {}

    @Override
    public Zone run(Call<DomainTopic> on) {
        ConsoleConfig config = on.topic().console();
        MailServers servers =
                config.servers()
                        .orElseThrow(() -> missing("culver.setup.imap and culver.setup.submission"))
                        .of(domain);
        URI console = config.address().orElseThrow(() -> missing("culver.console.address"));
        String zone = PublicServer.inDns(domain);
        List<String> names = List.of("autoconfig." + zone, "autodiscover." + zone);
        List<DnsRecord> records = new ArrayList<>();
        if (mx.isPresent()) {
            String host = PublicServer.inDns(mx.get());
            records.add(new DnsRecord(zone + ".", "MX", "10 " + host + "."));
            names = Stream.of(autoconfigOf(host), console.getHost()).distinct().toList();
        } else {
            names.stream()
                    .filter(it -> !it.equalsIgnoreCase(console.getHost()))
                    .forEach(it ->
                            records.add(new DnsRecord(it + ".", "CNAME", console.getHost() + ".")));
        }
        records.add(
                service(
                        "autodiscover",
                        new PublicServer(
                                console.getHost(),
                                console.getPort() < 0 ? HTTPS : console.getPort(),
                                false)));
        records.add(service(servers.imap().startTls() ? "imap" : "imaps", servers.imap()));
        records.add(
                service(
                        servers.submission().startTls() ? "submission" : "submissions",
                        servers.submission()));
        return new Zone(records, names);
    }

    /**
     * Programs replace the first label of the MX host, unless only a top-level domain would be
     * left. draft-ietf-mailmaint-autoconfig
     */
    private static String autoconfigOf(String mxHost) {
        String parent = mxHost.substring(mxHost.indexOf('.') + 1);
        return "autoconfig." + (parent.contains(".") ? parent : mxHost);
    }

    private DnsRecord service(String name, PublicServer server) {
        return new DnsRecord(
                "_" + name + "._tcp." + PublicServer.inDns(domain) + ".",
                "SRV",
                "0 1 " + server.port() + " " + server.host() + ".");
    }

    private static MailException missing(String keys) {
        return new MailException(MailError.CANNOT, "first set " + keys);
    }

    @Override
    public void print(Zone zone, Output out) {
        zone.records().forEach(it -> out.line("%s IN %s %s", it.name(), it.type(), it.value()));
        out.line(
                "; the HTTP front end must answer on port 443, with a certificate for %s",
                String.join(" and ", zone.certificateNames()));
    }
}
