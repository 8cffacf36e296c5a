@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.DevicesPage
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.login.ListLogins
@import io.culver.node.login.ListSessions
@import java.util.List
@param Visit v
@param Words t
@param List<DevicesPage.Entry> devices
@param ListLogins.History logins
@param ListSessions.Listed sessions

!{var sentences = new Sentences(t);}
@template.part.page(v, title = "devices.title", lead = t.say("devices.lead"), content = @`
    @template.part.alarms(v, logins.alarms())
    @template.part.card(v, "devices.programs", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : devices)
                @template.part.device(v, it.logins().orElse(null), it.changes().orElse(null))
            @endfor
        </ul>
        @if(devices.isEmpty())
            @template.part.empty(v, "devices.none")
        @endif
    `)
    @template.part.sessions(v, sessions)
    <details class="card">
        <summary class="card-body">${t.text("logins.title")}</summary>
        <ul class="list-group list-group-flush border-top">
            @for(var it : logins.logins())
                <li class="list-group-item">
                    @if(it.failure().isPresent())
                        <span class="text-danger-emphasis">${t.say("logins.failed", it.count())}</span>
                    @else
                        ${t.say(it.sending() ? "logins.sending" : "logins.succeeded", it.count(), sentences.credential(it.credential(), it.appPassword()))}
                    @endif
                    <div class="details">
                        <span>${t.name(it.last())}</span><span>${sentences.place(it.address(), it.country())}</span>
                        @if(!it.program().isEmpty())<span>${sentences.program(it.program())}</span>@endif
                        @if(it.failure().isPresent())<span lang="en">${t.name(it.failure().get())}</span>@endif
                    </div>
                </li>
            @endfor
        </ul>
    </details>
`)
