@import io.culver.http.console.frame.Visit
@import io.culver.node.admin.login.ShowDemands
@param Visit v
@param ShowDemands.Shown demands

<%-- What a lock-out does to single sign-on, and what only its provider can do. --%>
<p class="alert alert-${demands.authenticatesAnew() ? "info" : "warning"}">
    ${v.words().text(demands.authenticatesAnew() ? "lock-out.anew" : "lock-out.not-anew")}
</p>
