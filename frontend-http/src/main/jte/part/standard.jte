@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Amounts
@import io.culver.node.admin.domain.Domain
@param Visit v
@param String name
@param Domain.Standard standard

@template.part.input(v, name = name, label = "domain." + name, isStored = true, value = standard.fromServer() ? ""
    : standard.limit().map(it -> name.equals("storage") ? Amounts.size(it) : it.toString()).orElse("unlimited"))
