@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Concern
@import io.culver.http.console.text.Words
@param Visit v
@param Concern concern

!{var kind = switch (concern.severity()) { case URGENT -> "danger"; case WARNING -> "warning"; case NOTICE, FINE -> "secondary"; };}
<li class="list-group-item concern">
    @template.part.badge(v, Words.key("attention.severity", concern.severity()), kind)
    <div>
        <a href="${concern.title().link()}">${concern.title().text()}</a>
        @if(!concern.cases().isEmpty())
            <details class="details" open="${concern.cases().size() <= 3}">
                <summary class="py-1">${v.words().text("attention.cases")}</summary>
                <ul class="list-unstyled">
                    @for(var it : concern.cases())<li class="py-1"><a href="${it.link()}">${it.text()}</a></li>@endfor
                </ul>
            </details>
        @endif
    </div>
</li>
