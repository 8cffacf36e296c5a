package io.culver.node.admin.domain;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Journal;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A domain that was not added has no lines. */
@Description(
        name = "domain audit",
        audit = "show-domain-audit",
        right = Right.ACCOUNTS,
        reads = true,
        text =
                "Lists the last 10,000 changes that administrators and the operator have made in a domain within 90 days, newest first.")
public record ShowDomainAudit(
        @Argument(label = "DOMAIN", text = "The domain, such as example.org.") DomainName domain,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<DomainTopic, ShowDomainAudit.Page>, Paged {
    public ShowDomainAudit {
        if (after.filter(it -> !it.matches("[0-9]{1,18}")).isPresent()) {
            throw new IllegalArgumentException("after: give the value of next in the page before");
        }
    }

    public record Page(List<DomainAudit.Line> lines, Optional<String> next) {}

    @Override
    public Page run(Call<DomainTopic> on) {
        Journal journal = on.topic().audit().journal(domain);
        long last = after.map(Long::parseLong).orElseGet(() -> journal.head().last());
        long before = last - pageSize();
        List<DomainAudit.Line> lines =
                journal.after(before, pageSize()).reversed().stream()
                        .filter(it -> it.number() <= last)
                        .map(it -> RecordJson.readResult(DomainAudit.Line.class, it.entry().text()))
                        .toList();
        return new Page(
                lines,
                Optional.of(Long.toString(before)).filter(_ -> before > 0 && !lines.isEmpty()));
    }

    @Override
    public void print(Page page, Output out) {
        for (DomainAudit.Line it : page.lines()) {
            out.line(
                    "%s %s%s by %s%s",
                    it.time(),
                    it.action(),
                    Stream.of(it.account(), it.other(), it.group())
                            .flatMap(Optional::stream)
                            .map(name -> " " + name)
                            .collect(Collectors.joining()),
                    it.by().map(LoginName::value).orElse("the operator"),
                    it.error().map(error -> ": " + error).orElse(""));
        }
    }
}
