// Stands in for an issuer of JWTs and for a backend of traces, both with TLS at port 9443. It runs in the folder that has
// gateway.crt and gateway.key, writes a valid JWT into the file `jwt`, and appends each export of spans to `spans`.
import { generateKeyPairSync, sign } from 'node:crypto';
import { createWriteStream, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';

const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });

/** @param {object} value */
const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');

createServer({ cert: readFileSync('gateway.crt'), key: readFileSync('gateway.key') }, (request, response) => {
  if (request.url === '/keys') {
    response.setHeader('Content-Type', 'application/json');
    response.end(JSON.stringify({ keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'one' }] }));
  } else {
    request.pipe(createWriteStream('spans', { flags: 'a' })).on('finish', () => response.end());
  }
}).listen(9443, '127.0.0.1', () => {
  const claims = { iss: 'pods', aud: 'usher', sub: 'agent', exp: Math.floor(Date.now() / 1000) + 3600 };
  const signed = `${encode({ alg: 'RS256', kid: 'one' })}.${encode(claims)}`;
  writeFileSync('jwt', `${signed}.${sign('sha256', Buffer.from(signed), privateKey).toString('base64url')}`);
});
