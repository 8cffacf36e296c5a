// An OpenID provider that believes any name. Arguments: its issuer, the console's address, and the console's secret.
import Provider from 'oidc-provider';

const [issuer, client, secret] = process.argv.slice(2);
const provider = new Provider(issuer, {
    clients: [{ client_id: 'console', client_secret: secret, redirect_uris: [`${client}/login/sso/back`] }],
    claims: { email: ['email', 'email_verified'] },
    features: { devInteractions: { enabled: false } },
    pkce: { required: () => true },
    findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, email: id, email_verified: true }) }),
    renderError: (context, error) => { context.body = error; },
});

let changesState = false;
provider.use(async (context, next) => {
    const { name, forged } = context.query;
    if (!context.path.startsWith('/interaction/')) {
        await next();
        const target = context.response.get('Location') ?? '';
        if (target.startsWith(client)) {
            console.log(`returns to ${target}`);
            context.set('Location', changesState ? target.replace('state=', 'state=x') : target);
            changesState = false;
        }
    } else if (name) {
        changesState = Boolean(forged);
        const grant = new provider.Grant({ accountId: name, clientId: 'console' });
        grant.addOIDCScope('openid email');
        const result = { login: { accountId: name }, consent: { grantId: await grant.save() } };
        context.redirect(await provider.interactionResult(context.req, context.res, result));
    } else {
        context.body = '<form><input id=name name=name><input id=forged name=forged type=checkbox><button>Sign in</button></form>';
    }
});
const { hostname, port } = new URL(issuer);
provider.listen(port, hostname, () => console.log('provider is ready'));
