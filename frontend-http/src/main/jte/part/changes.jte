@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.node.feature.past.HistoryChange
@import java.util.List
@param Visit v
@param List<HistoryChange> changes

!{var t = v.words();}
!{var sentences = new Sentences(v.words());}
@if(changes.isEmpty())
    @template.part.empty(v, "history.none")
@else
    <div class="card-body">
        <ol class="timeline">
            @for(var it : changes)
                <li>
                    ${sentences.change(it)}
                    <div class="details"><span>${t.name(it.time())}</span><span>${sentences.author(it.by())}</span></div>
                </li>
            @endfor
        </ol>
    </div>
@endif
