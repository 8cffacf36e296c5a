package io.culver.node.feature.hold.evidence;

import io.culver.node.feature.hold.store.HoldRequest.Purpose;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Fails with {@code CANNOT} until it is approved. An interrupted task begins anew. */
@Description(
        name = "hold search",
        audit = "search-hold",
        right = Right.HOLDS,
        limitsItself = true,
        task = true,
        makesFile = true,
        text = {
            "Searches a matter's accounts, also deleted mail, and writes a zip file with the list of hits.",
            QueryHelp.CRITERIA,
            QueryHelp.APPROVAL
        })
public record SearchHold(
        @Argument(label = "MATTER", text = MatterName.TEXT) MatterName matter,
        @Argument(option = "--custodian", label = "NAME", text = QueryHelp.CUSTODIANS)
                List<String> custodians,
        @Argument(option = "--since", label = "TIME", text = QueryHelp.SINCE)
                Optional<Instant> since,
        @Argument(option = "--before", label = "TIME", text = QueryHelp.BEFORE)
                Optional<Instant> before,
        @Argument(option = "--from", label = "TEXT", text = QueryHelp.FROM) List<String> from,
        @Argument(option = "--to", label = "TEXT", text = QueryHelp.TO) List<String> to,
        @Argument(option = "--address", label = "TEXT", text = QueryHelp.ADDRESS)
                List<String> address,
        @Argument(option = "--subject", label = "TEXT", text = QueryHelp.SUBJECT)
                List<String> subject,
        @Argument(option = "--text", label = "TEXT", text = QueryHelp.TEXT) List<String> text,
        @Argument(option = "--with-documents", text = QueryHelp.WITH_DOCUMENTS)
                boolean withDocuments)
        implements Operation.WithProgress<EvidenceTopic, Findings> {

    public static SearchHold of(MatterName matter, Query it) {
        return new SearchHold(
                matter,
                it.custodians(),
                it.since(),
                it.before(),
                it.from(),
                it.to(),
                it.address(),
                it.subject(),
                it.text(),
                it.withDocuments());
    }

    public SearchHold {
        var _ =
                new Query(
                        custodians, since, before, from, to, address, subject, text, withDocuments);
    }

    private Query query() {
        return new Query(
                custodians, since, before, from, to, address, subject, text, withDocuments);
    }

    @Override
    public void checkEarly(Call<EvidenceTopic> on) {
        on.topic().check(on, matter, Purpose.SEARCH, query());
    }

    @Override
    public Findings run(Call<EvidenceTopic> on, Consumer<Findings> progress) {
        return on.topic().run(on, matter, Purpose.SEARCH, query(), progress);
    }

    @Override
    public void print(Findings result, Output out) {
        result.hits().forEach(it -> out.line("%s", it.line()));
        if (result.hits().size() < result.found()) {
            out.line("index.csv has %d more", result.found() - result.hits().size());
        }
        result.print(out);
    }
}
