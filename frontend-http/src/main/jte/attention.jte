@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.AttentionPage
@import io.culver.http.console.text.Words
@import java.util.List
@param Visit v
@param Words t
@param List<AttentionPage.Item> items
@template.part.page(v, title = "attention.title", content = @`
    @if(items.stream().noneMatch(AttentionPage.Item::isTrouble))
        <div class="alert alert-success">${t.text("attention.none")}</div>
    @else
        <div class="card">
            <ul class="list-group list-group-flush">
                @for(var it : items)
                    @if(it.isTrouble())<li class="list-group-item"><a href="${it.link()}">${it.text()}</a></li>@endif
                @endfor
            </ul>
        </div>
    @endif
    @for(var it : items)
        @if(!it.isTrouble())<p class="details"><a href="${it.link()}">${it.text()}</a></p>@endif
    @endfor
    @template.part.search(v, "/people", "people.search")
`)
