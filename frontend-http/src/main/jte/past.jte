@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.feature.past.ComparePast
@import io.culver.node.feature.past.RestoreMailboxes
@import java.time.Instant
@param Visit v
@param Words t
@param Instant at
@param ComparePast.Comparison past = null

@template.part.page(v, title = "past.title", lead = t.say("past.lead"), content = @`
    <form class="card card-body" action="/timeline/past">
        @template.part.account(v)
        @template.part.moment(v, "at", "past.at", at)
        @if(past != null)
            <div class="form-text">${t.say("past.kept-since", past.keptSince())}</div>
        @endif
    </form>
    @if(past != null)
        <div class="card">
            <table class="table past">
                <thead>
                    <tr>
                        <th>${t.text("past.folder")}</th><th class="count">${t.text("past.then")}</th><th class="count">${t.text("past.now")}</th>
                        <th><span class="visually-hidden">${t.text("past.actions")}</span></th>
                    </tr>
                </thead>
                <tbody>
                    @for(var it : past.mailboxes())
                        !{var hadMail = it.messagesThen().orElse(0L) > 0;}
                        !{var hasLost = it.messagesThen().isPresent() && (it.messagesNow().isEmpty() || it.gone().orElse(1L) > 0);}
                        <tr>
                            <th scope="row">
                                ${t.name(it.name())}
                                @if(it.renamedTo().isPresent())<div class="details">${t.say("past.renamed", it.renamedTo().get())}</div>@endif
                            </th>
                            <td class="count">${it.messagesThen().map(t::number).orElse("–")}</td>
                            <td class="count ${hasLost ? "text-danger-emphasis fw-bold" : ""}">${it.messagesNow().map(t::number).orElse("–")}</td>
                            <td>
                                <div class="buttons justify-content-end">
                                    @if(hadMail)
                                        <a class="btn btn-sm btn-outline-primary" href="${v.link("/timeline/past/messages", "mailbox", it.name(), "at", at)}">
                                            ${t.text("past.look")}@template.part.about(v, t.plain(it.name()))
                                        </a>
                                    @endif
                                    @if(hasLost && v.may(RestoreMailboxes.class))
                                        <a class="btn btn-sm btn-outline-primary" href="${v.link("/timeline/past/restore", "mailbox", it.name(), "at", at)}">
                                            ${t.text("past.restore")} …@template.part.about(v, t.plain(it.name()))
                                        </a>
                                    @endif
                                </div>
                            </td>
                        </tr>
                    @endfor
                </tbody>
            </table>
            @if(v.may(RestoreMailboxes.class))
                <div class="card-footer"><a href="${v.link("/timeline/past/restore", "at", at)}">${t.text("past.restore-all")}</a></div>
            @endif
        </div>
    @endif
`)
