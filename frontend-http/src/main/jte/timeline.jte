@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.feature.past.FindMessages
@import io.culver.node.feature.past.ShowTimeline
@import io.culver.node.feature.past.TimelineRow
@import io.culver.node.feature.past.UndeliveredMail
@import java.time.Duration
@import java.util.List
@import java.util.Map
@param Visit v
@param Words t
@param ShowTimeline.Page page
@param Map<String, List<TimelineRow>> days
@param Duration kept
@param boolean isShown
@param FindMessages.Found found = null
@param List<UndeliveredMail.Attempt> undelivered = List.of()
!{var sentences = new Sentences(t);}
!{var form = v.form();}
@template.part.page(v, title = "timeline.title", lead = t.say("timeline.lead", t.span(kept)), content = @`
    <details class="mb-3" open="${form.text("q").or(() -> form.text("mailbox")).or(() -> form.text("device")).isPresent()}">
        <summary class="filters">${t.text("timeline.filters")}</summary>
        <form class="card card-body mt-2" action="/timeline" role="search">
            @template.part.account(v)
            @if(form.has("owner"))<input type="hidden" name="owner" value="${form.entered("owner")}">@endif
            <div class="row gx-3 align-items-end">
                <div class="col-md-4">
                    @template.part.input(v, name = "q", label = isShown ? "timeline.search" : "timeline.search-id", type = "search", value = form.entered("q"))
                </div>
                <div class="col">
                    @template.part.select(v, "mailbox", "past.folder", options = @`
                        <option value="">${t.text("timeline.all")}</option>
                        @for(var it : page.mailboxes())@template.part.option(v, "mailbox", it.value(), t.plain(it), form.entered("mailbox"))@endfor
                    `)
                </div>
                <div class="col">
                    @template.part.select(v, "device", "timeline.device", options = @`
                        <option value="">${t.text("timeline.all")}</option>
                        @for(var it : page.devices())@template.part.option(v, "device", it.device(), sentences.device(it.by()), form.entered("device"))@endfor
                    `)
                </div>
                <div class="col-md-auto mb-md-3"><button class="btn btn-outline-primary">${t.text("page.search")}</button></div>
            </div>
        </form>
    </details>
    <div class="card">
        @for(var day : days.entrySet())
            <h2 class="day">${day.getKey()}</h2>
            <ul class="list-group list-group-flush">
                @for(var it : day.getValue())@template.part.row(v, it)@endfor
            </ul>
        @endfor
        @if(page.rows().isEmpty())@template.part.empty(v, "timeline.none")@endif
        @if(!page.complete())@template.part.empty(v, "story.incomplete")@endif
        @template.part.more(v, page.next(), v.link("/timeline", "q", form.text("q"), "mailbox", form.optional("mailbox", String.class),
            "device", form.text("device"), "owner", form.text("owner")))
    </div>
    @if(!undelivered.isEmpty())
        @template.part.card(v, "undelivered.title", content = @`@template.part.undelivered(v, undelivered, isShown)`)
    @endif
    @if(found != null)
        @template.part.card(v, "timeline.found", content = @`
            <ul class="list-group list-group-flush">
                @for(var it : found.messages())
                    <li class="list-group-item">
                        <a href="${v.link("/timeline/story", "message", it.emailId())}">${sentences.subject(it.subject(), isShown)}</a>
                        <div class="details">
                            @if(it.from().isPresent())<span>${t.name(it.from().get())}</span>@endif
                            @if(it.sent().isPresent())<span>${t.name(it.sent().get())}</span>@endif
                        </div>
                    </li>
                @endfor
            </ul>
            @if(!found.complete())@template.part.empty(v, "story.incomplete")@elseif(found.messages().isEmpty())@template.part.empty(v, "story.none")@endif
        `)
    @endif
    <p class="buttons column-gap-4">
        <a href="${v.link("/timeline/undelivered")}">${t.text("undelivered.title")}</a>
        <a href="${v.link("/timeline/past")}">${t.text("past.title")}</a>
        <a href="${v.link("/timeline/changes")}">${t.text("history.title")}</a>
        @for(var it : page.otherOwners())<a href="${v.link("/timeline", "owner", it)}">${t.say("timeline.of-owner", it)}</a>@endfor
    </p>
`)
