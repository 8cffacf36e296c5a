@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.node.feature.hold.AddHold
@import io.culver.node.feature.hold.store.MatterName
@import java.util.Optional
@param Visit v
@param Optional<MatterName> matter

@if(v.administers(AddHold.class))
    @template.part.card(v, matter.isEmpty() ? "holds.new" : "holds.more", content = @`
        <form class="card-body narrow" method="post" action="${Link.to("/holds/add", "matter", matter)}">
            @if(matter.isEmpty())@template.part.input(v, name = "name", label = "holds.matter", required = true)@endif
            @template.part.input(v, name = "names", label = "holds.names", required = true)
            @template.part.input(v, name = "ids", label = "holds.ids")
            <button class="btn btn-primary">${v.words().text("holds.place")}</button>
        </form>
    `)
@endif
