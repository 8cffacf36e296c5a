@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.node.admin.login.EndSessions
@import io.culver.node.admin.login.ListSessions
@param Visit v
@param ListSessions.Listed open

!{var t = v.words();}
!{var sentences = new Sentences(v.words());}
@template.part.card(v, "sessions.title", content = @`
    <ul class="list-group list-group-flush">
        @for(var it : open.sessions())
            <li class="list-group-item entry">
                <div>
                    ${sentences.program(it.program())}
                    <div class="details"><span>${t.name(it.address())}</span><span>${t.say("sessions.since", it.since())}</span></div>
                </div>
                @if(v.may(EndSessions.class))
                    @template.part.button(v, v.action("/safety/end", "session", it.id()), "sessions.end",
                        sentences.programName(it.program()))
                @endif
            </li>
        @endfor
    </ul>
    @if(open.silentFrontEnds() > 0 || open.next().isPresent())
        @template.part.empty(v, "sessions.incomplete")
    @elseif(open.sessions().isEmpty())
        @template.part.empty(v, "sessions.none")
    @endif
    @if(open.sessions().size() > 1 && v.may(EndSessions.class))
        <div class="card-footer">@template.part.button(v, v.action("/safety/end"), "sessions.end-all")</div>
    @endif
`)
