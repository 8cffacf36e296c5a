@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.model.QuotaResource
@import io.culver.node.feature.past.Recovery
@import java.util.List
@param Visit v
@param List<Recovery.Shortage> shortages

!{var t = v.words();}
@for(var it : shortages)
    !{var isSize = it.resource() == QuotaResource.STORAGE;}
    <div class="alert alert-warning" role="alert">
        ${t.say(Words.key("recovery.shortage", it.resource()),
            isSize ? t.size(it.needed()) : t.number(it.needed()), isSize ? t.size(it.free()) : t.number(it.free()))}
    </div>
@endfor
