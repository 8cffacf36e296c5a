@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.feature.past.ShowStory
@param Visit v
@param Words t
@param boolean isShown
@param ShowStory.Stories told

!{var sentences = new Sentences(t);}
@template.part.page(v, title = "story.title", lead = t.say("story.lead"), content = @`
    @for(var story : told.messages())
        <section class="card">
            <div class="card-header">
                <h2>${sentences.subject(story.subject(), isShown)}</h2>
                @if(story.from().isPresent())<div class="details">${t.name(story.from().get())}</div>@endif
            </div>
            <div class="card-body">
                <ol class="timeline">
                    @if(story.omitted() > 0)<li>${t.say("story.omitted", story.omitted())}</li>@endif
                    @for(var it : story.events())
                        <li>
                            ${t.say(Words.key("story", it.kind()), it.mailbox(), it.target().orElse(it.mailbox()))}
                            <div class="details">
                                @if(!it.flagsAdded().isEmpty())<span>${t.say("story.flags-added", sentences.flags(it.flagsAdded()))}</span>@endif
                                @if(!it.flagsRemoved().isEmpty())<span>${t.say("story.flags-removed", sentences.flags(it.flagsRemoved()))}</span>@endif
                                <span>${t.name(it.time())}</span><span>${sentences.author(it.by())}</span>
                            </div>
                        </li>
                    @endfor
                </ol>
            </div>
            <div class="card-footer">
                @if(story.mailboxes().isEmpty())
                    ${t.text("story.nowhere")} <a href="${v.link("/timeline")}">${t.text("timeline.title")}</a>
                @else
                    ${t.say("story.now", story.mailboxes())}
                @endif
            </div>
        </section>
    @endfor
    @if(!told.undelivered().isEmpty())
        @template.part.card(v, "undelivered.title", content = @`@template.part.undelivered(v, told.undelivered(), isShown)`)
    @endif
`)
