@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t

@template.part.page(v, title = "sharing.sender.add", lead = t.say("sharing.sender.lead"), content = @`
    <div class="card">
        <form class="card-body narrow" method="post" action="${v.action("/sharing/sender")}">
            @template.part.input(v, name = "sender", label = "sharing.sender.name", required = true)
            @template.part.proof(v)
            <button class="btn btn-primary">${t.text("sharing.sender.submit")}</button>
        </form>
    </div>
`)
