@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.page.SharingPage
@import io.culver.http.console.text.Words
@import io.culver.model.MailboxName
@import io.culver.node.admin.mailbox.ChangeSender
@import io.culver.node.admin.mailbox.ListShares
@import io.culver.node.admin.mailbox.ShareMailbox
@import io.culver.node.admin.sieve.ConfirmAccount
@import java.util.List
@param Visit v
@param Words t
@param ListShares.Listed shares
@param List<MailboxName> folders

!{var sentences = new Sentences(t);}
@template.part.page(v, title = "sharing.title", content = @`
    @if(!shares.withoutKey().isEmpty())
        <div class="alert alert-warning">${t.say("sharing.without-key", shares.withoutKey())}</div>
    @endif
    @template.part.card(v, "sharing.given", content = @`
        <ul class="list-group list-group-flush">
            @if(shares.paused().isPresent() || !shares.pausedShares().isEmpty() || !shares.pausedSenders().isEmpty())
                <li class="list-group-item list-group-item-warning entry">
                    <div>${t.text("sharing.paused.lead")}</div>
                    @if(v.administers(ConfirmAccount.class))
                        @template.part.button(v, v.action("/sharing/confirm"), "sharing.confirm", null, "primary")
                    @endif
                </li>
            @endif
            @for(var it : shares.senders())
                @template.part.removable(v, t.say(shares.pausedSenders().contains(it) ? "sharing.sender.paused" : "sharing.sender", it),
                    v.action("/sharing/remove-sender", "sender", it), it.value(), v.may(ChangeSender.class))
            @endfor
            @for(var it : shares.given())
                <li class="list-group-item entry">
                    <div>
                        ${t.say(it.negative() ? "sharing.not-with" : "sharing.with", it.mailbox(), sentences.grantee(it.user(), it.group()))}
                        @if(shares.pausedShares().contains(it))<div class="text-warning-emphasis">${t.text("sharing.paused")}</div>@endif
                        @if(it.nameHasNewHolder())<div class="text-danger-emphasis">${t.text("sharing.new-holder")}</div>@endif
                        <div class="details">@template.part.rights(v, it.rights())</div>
                    </div>
                    @if(v.may(ShareMailbox.class))
                        @template.part.button(v, v.action("/sharing/remove", "mailbox", it.mailbox(), "grantee", it.with()), "page.remove",
                            t.plain(it.mailbox()) + ", " + it.with().value())
                    @endif
                </li>
            @endfor
        </ul>
        @if(shares.given().isEmpty() && shares.senders().isEmpty() && !v.form().has("after"))
            @template.part.empty(v, "sharing.none")
        @endif
    `)
    @template.part.card(v, "sharing.received", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : shares.received())
                <li class="list-group-item">
                    ${t.say("sharing.of", it.mailbox(), it.owner())}
                    <div class="details">@template.part.rights(v, it.rights())</div>
                </li>
            @endfor
        </ul>
        @if(shares.received().isEmpty() && shares.next().isEmpty())
            @template.part.empty(v, "sharing.none")
        @endif
        @template.part.more(v, shares.next(), v.link("/sharing"))
    `)
    @if(v.may(ShareMailbox.class))
        @template.part.card(v, "sharing.add", content = @`
            <form class="card-body narrow" method="post" action="${v.action("/sharing/add")}">
                @template.part.select(v, "mailbox", "past.folder", options = @`
                    @for(var it : folders)
                        @template.part.option(v, "mailbox", it.value(), t.plain(it))
                    @endfor
                `)
                @template.part.input(v, name = "with", label = "sharing.grantee", required = true)
                @template.part.choice(v, "level", "sharing.level", SharingPage.Level.values())
                @template.part.proof(v)
                <button class="btn btn-primary">${t.text("sharing.submit")}</button>
            </form>
        `)
        <p><a class="btn btn-outline-primary" href="${v.link("/sharing/sender")}">${t.text("sharing.sender.add")}</a></p>
    @endif
`)
