@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.ReceiversPage
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.feature.webhook.RemoveReceiver
@import io.culver.node.feature.webhook.ShowReceiver
@param Visit v
@param Words t
@param ShowReceiver.Shown shown
!{var it = shown.receiver();}
@template.part.page(v, title = "receivers.one", heading = t.name(it.name()), lead = t.say("receivers.one"), content = @`
    @if(it.ended())<div class="alert alert-warning">${t.text("receivers.ended")}</div>@endif
    @if(it.suspended())<div class="alert alert-warning">${t.text("receivers.suspended")}</div>@endif
    <div class="card">
        <dl class="facts card-body">
            <div><dt>${t.text("domains.name")}</dt><dd>${it.domain().map(t::name).orElse(t.say("administrators.all-domains"))}</dd></div>
            <div><dt>${t.text("receivers.address")}</dt><dd>${it.address().map(t::name).orElse(t.say("receivers.fetches"))}</dd></div>
            <div><dt>${t.text("receivers.kinds")}</dt><dd>${t.name(it.kinds().stream().map(kind -> t.text("receivers.kind", kind)).toList())}</dd></div>
            <div><dt>${t.text("receivers.added")}</dt><dd>${t.name(it.added())} ${new Sentences(t).administrator(it.addedBy())}</dd></div>
            <div><dt>${t.text("receivers.waiting")}</dt><dd>${t.number(shown.waitingAccounts())}</dd></div>
            @if(shown.waitingDirectoryEvents().isPresent())
                <div><dt>${t.text("receivers.waiting-events")}</dt><dd>${t.number(shown.waitingDirectoryEvents().get())}</dd></div>
            @endif
            @if(shown.lastError().isPresent())
                <div>
                    <dt>${t.text("receivers.error")}</dt>
                    <dd>${t.name(shown.lastError().get().time())}: <span lang="en">${t.name(shown.lastError().get().reason())}</span></dd>
                </div>
            @endif
        </dl>
        @if(v.administers(RemoveReceiver.class))
            <div class="card-footer buttons">
                @if(it.address().isPresent())
                    @template.part.button(v, action = ReceiversPage.link("test", it), label = "receivers.test", kind = "outline-primary")
                    @template.part.button(v, ReceiversPage.link("renew", it), "receivers.renew")
                @endif
                @template.part.button(v, ReceiversPage.link("remove", it), "page.remove")
            </div>
        @endif
    </div>
`)
