@import io.culver.http.console.frame.Visit
@import io.culver.node.frame.api.TextForms
@import io.culver.node.feature.transfer.Problem
@import java.util.List
@param Visit v
@param List<Problem> problems
!{var t = v.words();}
@if(!problems.isEmpty())
    @template.part.card(v, "task.problems", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : problems)
                <li class="list-group-item">${t.name(it.where())}<div class="details" lang="en">${TextForms.format(it.kind())}: ${t.name(it.reason())}</div></li>
            @endfor
        </ul>
    `)
@endif
