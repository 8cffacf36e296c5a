@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Devices
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.admin.login.ListAppPasswords
@import io.culver.node.admin.login.ListLogins
@import io.culver.node.admin.login.ListSessions
@import io.culver.node.admin.login.LockOutOthers
@import io.culver.node.admin.login.RevokeAppPassword
@import io.culver.node.admin.login.ShowDemands
@import io.culver.node.admin.login.ShowSecondFactor
@import io.culver.http.console.page.Revocable
@import io.culver.node.feature.past.Consent
@import io.culver.node.admin.sieve.DeactivateScript
@import io.culver.node.admin.sieve.ListRules
@import io.culver.node.admin.sieve.RemoveRule
@import io.culver.node.frame.audit.AccessTrail
@import io.culver.node.frame.audit.TrailLimits
@import java.util.List
@param Visit v
@param Words t
@param ListLogins.History logins
@param ListSessions.Listed sessions
@param ShowSecondFactor.Shown factor
@param List<ListAppPasswords.Entry> passwords
@param AccessTrail.Steps trail
@param List<Devices.Entry> devices
@param List<Revocable> settings = List.of()
@param Consent consent = null
@param ShowDemands.Shown demands = null
@param ListRules.Listed filters = null
!{var sentences = new Sentences(t);}
@template.part.page(v, title = "safety.title", lead = t.say("safety.lead"), content = @`
    @if(!v.form().entered("locked").isEmpty())<p class="alert alert-warning">${t.text("lock-out.smtp")}</p>@endif
    @if(v.form().entered("locked").equals("partly"))<p class="alert alert-danger">${t.text("lock-out.partly")}</p>@endif
    @if(demands != null)@template.part.provider(v, demands)@endif
    @template.part.alarms(v, logins.alarms())
    @if(v.may(LockOutOthers.class) && !v.form().entered("done").equals("locked-out"))
        <div class="card card-body">
            <div>
                <a class="btn btn-outline-danger" href="${v.link("/safety/lock-out")}">${t.text(v.isOwn() ? "safety.lock-out" : "safety.lock-out-other")}</a>
            </div>
            <p class="form-text mb-0">${t.text("safety.lock-out.help")}</p>
        </div>
    @endif
    @template.part.card(v, "safety.access", content = @`
        <ul class="list-group list-group-flush">
            <li class="list-group-item entry">
                <div>${t.text(factor.required() ? "safety.password-and-factor" : "safety.password")}</div>
                <a class="btn btn-sm btn-outline-primary" href="${v.link("/security")}">${t.text("safety.change")}</a>
            </li>
            @for(var it : passwords)
                @template.part.removable(v,
                    t.say("safety.app-password", it.name(), it.used().map(at -> t.say("app-passwords.used", at)).orElse(t.say("app-passwords.unused"))),
                    v.action("/safety/revoke", "revoked", it.name()), it.name(), v.may(RevokeAppPassword.class), "app-passwords.revoke")
            @endfor
            @if(filters == null)
                <li class="list-group-item text-body-secondary">${t.text("safety.forwards-hidden")}</li>
            @else
                @for(var it : filters.rules())
                    @if(it.rule().forward().isPresent())
                        @template.part.removable(v, t.say(filters.running() ? "safety.forward" : "safety.forward-off", it.rule().forward().get()),
                            v.action("/safety/stop-forward", "rule", it.id()), it.rule().forward().get(), v.may(RemoveRule.class))
                    @endif
                @endfor
                @if(!filters.otherForwards().isEmpty())
                    @template.part.removable(v, t.say("safety.script", filters.otherForwards()),
                        v.action("/safety/stop-script"), null, v.may(DeactivateScript.class), "safety.stop-script")
                @endif
                @if(!filters.discarding().isEmpty())
                    @template.part.removable(v, t.say("safety.discarding", filters.discarding().stream().map(it -> sentences.script(it.value())).toList()),
                        v.action("/safety/stop-script"), null, v.may(DeactivateScript.class), "safety.stop-script")
                @endif
            @endif
            @for(var it : settings)
                @template.part.removable(v, it.text(), v.action("/safety/remove", "setting", it.id()), it.about(t).orElse(null), it.isAllowed())
            @endfor
            @if(consent != null)
                <li class="list-group-item entry">
                    <div>${consent.until().map(it -> t.say("consent.given", it)).orElse(t.say("consent.not-given"))}</div>
                    @if(v.isOwn() && consent.until().isPresent())
                        @template.part.button(v, v.action("/safety/withdraw"), "consent.withdraw")
                    @elseif(v.isByLink())
                        <div class="details">${t.text("consent.not-by-link")}</div>
                    @elseif(v.isOwn())
                        @template.part.button(v, action = v.action("/safety/allow"), label = "consent.give", kind = "outline-primary")
                    @endif
                </li>
            @endif
        </ul>
    `)
    @template.part.sessions(v, sessions)
    @if(factor.recoveryCodes().isPresent())
        @template.part.card(v, "safety.codes", content = @`
            <div class="card-body">
                <p>${t.say("safety.codes.left", factor.recoveryCodes().get())}</p>
                @if(v.isOwn())
                    <form class="narrow" method="post" action="${v.action("/safety/recovery-codes")}">
                        @template.part.proof(v)
                        <button class="btn btn-primary">${t.text("safety.codes.make")}</button>
                    </form>
                @endif
            </div>
        `)
    @endif
    @if(!trail.changes().isEmpty())
        @template.part.card(v, "access.title", content = @`
            <div class="card-body">
                <ol class="timeline">
                    @for(var it : trail.changes())
                        <li>
                            ${sentences.change(it)}
                            <div class="details">
                                <span>${t.name(it.time())}</span><span>${sentences.author(it)}</span>
                                @if(it.repeated().isPresent())
                                    <span>${t.say("access.repeated", it.repeated().get().count(), it.repeated().get().first())}</span>
                                @endif
                                @if(it.abridged())<span class="text-danger-emphasis">${t.text("access.abridged")}</span>@endif
                            </div>
                        </li>
                    @endfor
                </ol>
                <p class="form-text mb-0">${t.say("access.kept", TrailLimits.DAYS)}</p>
            </div>
            @template.part.more(v, trail.next(), v.link("/safety"))
        `)
    @endif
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
