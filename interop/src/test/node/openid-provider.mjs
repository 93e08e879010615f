// Runs the package oidc-provider on loopback. Arguments: the package's folder, the port, the client's redirect URL.
// Any name logs in. The names in FAULTS get an ID token with that fault.
import { generateKeyPairSync, sign } from 'node:crypto';

const [folder, port, redirectUrl] = process.argv.slice(2);
const { default: Provider } = await import(`${folder}/lib/index.js`);

const FAULTS = {
  nonce: { nonce: 'other' },
  audience: { aud: 'other' },
  issuer: { iss: 'http://localhost/other' },
  expired: { exp: 1000 },
  signature: {},
};

const newKey = () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey;
const key = newKey();

// For browsers, localhost is another site than the console's 127.0.0.1.
const provider = new Provider(`http://localhost:${port}`, {
  clients: [{ client_id: 'usher', client_secret: 'a+b:c', redirect_uris: [redirectUrl] }],
  jwks: { keys: [key.export({ format: 'jwk' })] },
  pkce: { required: () => true },
  claims: { email: ['email'], groups: ['groups'] },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, email: `${sub}@example.com`, groups: ['ops'] }) }),
  // The package's own pages load fonts from the Internet.
  features: { devInteractions: { enabled: false } },
  renderError: (context, error) => (context.body = error),
});

provider.use(async (context, next) => {
  if (context.path.startsWith('/interaction/')) return logIn(context);
  await next();
  if (context.body?.id_token) context.body.id_token = withFault(context.body.id_token);
});

async function logIn(context) {
  const accountId = context.query.name;
  if (!accountId) {
    context.body = '<form><input name="name" aria-label="Name at the provider"></form>';
    return;
  }
  const grant = new provider.Grant({ accountId, clientId: 'usher' });
  grant.addOIDCScope('openid email groups');
  const result = { login: { accountId }, consent: { grantId: await grant.save() } };
  context.redirect(await provider.interactionResult(context.req, context.res, result));
}

function withFault(token) {
  const [header, payload] = token.split('.');
  const claims = JSON.parse(Buffer.from(payload, 'base64url'));
  const fault = FAULTS[claims.sub];
  if (!fault) return token;
  const signed = `${header}.${Buffer.from(JSON.stringify({ ...claims, ...fault })).toString('base64url')}`;
  const signature = sign('sha256', Buffer.from(signed), claims.sub === 'signature' ? newKey() : key);
  return `${signed}.${signature.toString('base64url')}`;
}

provider.listen(port, '127.0.0.1', () => console.log('listening'));
process.stdin.on('end', () => process.exit()).resume();
