@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.admin.cluster.ClusterState
@import io.culver.node.feature.standby.SiteStatus
@import java.util.List
@import java.util.Optional
@param Visit v
@param Words t
@param ClusterState cluster
@param Optional<SiteStatus> site

@template.part.page(v, title = "cluster.title", lead = t.say("cluster.lead"), content = @`
    @template.part.verdict(v, cluster.health())
    !{var own = t.text("cluster.this-process");}
    <div class="card card-body">
        @template.part.tier(v, "cluster.front-ends", nodes = @`
            @for(var it : cluster.frontEnds())
                @template.part.node(v, cluster.oneProcess() ? own : it.name(), it.responds() ? "cluster.node.ready" : "cluster.node.down",
                    it.responds() ? "" : "away", it.sessions().map(count -> t.say("cluster.sessions", count)).orElse(null))
            @endfor
            @if(cluster.frontEnds().isEmpty())<li class="details">${t.text("cluster.none")}</li>@endif
        `)
        <div class="tier-link"></div>
        <div class="d-flex flex-wrap justify-content-center column-gap-5 row-gap-3">
            @template.part.tier(v, "cluster.mailbox-nodes", nodes = @`
                @for(var it : cluster.mailboxNodes())
                    !{var isReady = it.state() == ClusterState.Readiness.READY;}
                    !{var isDown = it.state() == ClusterState.Readiness.DOWN;}
                    @template.part.node(v, cluster.oneProcess() ? own : it.name(),
                        it.ejected() ? "cluster.ejected" : Words.key("cluster.node", it.state()),
                        isReady ? "" : isDown ? "away" : "warning", isReady || isDown ? null : t.say("cluster.weight", it.weight()))
                @endfor
            `)
            @template.part.tier(v, "cluster.search-nodes", nodes = @`
                @for(var it : cluster.searchNodes())
                    @template.part.node(v, cluster.oneProcess() ? own : it.name(), it.ready() ? "cluster.node.ready" : "cluster.node.down",
                        it.ready() ? "" : "away")
                @endfor
                @if(cluster.searchNodes().isEmpty())<li class="details">${t.text("cluster.none")}</li>@endif
            `)
        </div>
        <div class="tier-link"></div>
        @template.part.tier(v, "cluster.store", nodes = @`
            !{var store = cluster.store();}
            !{var refuses = cluster.health().refusal().isPresent();}
            @template.part.node(v, t.text("cluster.store", store.kind()),
                !store.responds() ? "cluster.node.down" : refuses ? "cluster.node.no-mail" : "cluster.node.ready",
                !store.responds() ? "away" : refuses ? "warning" : "")
            @for(var it : store.nodes())
                @template.part.node(v, it.name(), it.up() ? "cluster.node.ready" : "cluster.node.down", it.up() ? "" : "away",
                    t.name(List.of(it.datacenter(), it.rack())))
            @endfor
        `)
        @if(cluster.bucket().isPresent())
            !{var trouble = cluster.bucket().get().trouble();}
            <div class="tier-link"></div>
            @template.part.tier(v, "cluster.buckets", nodes = @`
                @for(var name : cluster.bucket().get().names())
                    @template.part.node(v, name, trouble.isEmpty() ? "cluster.node.ready" : "cluster.paused", trouble.isEmpty() ? "" : "warning",
                        trouble.map(t::name).orElse(null))
                @endfor
            `)
        @endif
    </div>
    @if(!cluster.oneProcess())
        <div class="card card-body">
            @template.part.tier(v, "cluster.processes", nodes = @`
                @for(var it : cluster.health().processes())
                    @template.part.node(v, it.name(), "cluster.node.connected", "",
                        t.name(List.of(it.role(), it.version().map(version -> version.number()).orElse("?"))))
                @endfor
            `)
        </div>
    @endif
    @if(site.isPresent())
        !{var standby = site.get();}
        <div class="alert ${standby.isFollowed() ? "alert-success" : "alert-danger"}">
            @if(standby.complete().isPresent())
                ${t.say("cluster.standby", standby.standby().get(), standby.complete().get(), standby.lagSeconds().get())}
            @else
                ${t.say("cluster.standby-copying", standby.standby().get())}
            @endif
            @if(standby.leftOut() > 0)${t.say("cluster.standby-left-out", standby.leftOut())}@endif
        </div>
    @endif
    @if(cluster.tasks().isPresent())
        <p><a href="/tasks">${t.say("cluster.tasks", cluster.tasks().get().running(), cluster.tasks().get().waiting())}</a></p>
    @endif
`)
