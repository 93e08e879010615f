// Holds the one event stream that all tabs share: over HTTP/1.1 a browser has only six connections to a host.
// Each visible tab with a login sends its headers every second; so nothing reconnects for nobody.

const SILENCE_MAX_MS = 5000;
const CHANGES = ['cluster.changed', 'director.changed', 'token.changed', 'device.changed', 'activity', 'reset'];

const tabs = new BroadcastChannel('usher-events');
let stream;
let heardAt;

/** @param {MessageEvent<Record<string, string>>} message */
function keepConnected({ data: headers }) {
  if (stream && !stream.signal.aborted && performance.now() - heardAt < SILENCE_MAX_MS) return;
  stream?.abort();
  heardAt = performance.now();
  stream = new AbortController();
  const end = stream.abort.bind(stream);
  readEvents({ headers, signal: stream.signal }).then(end, end);
}

/**
 * An EventSource could send no headers.
 * @param {RequestInit} options
 */
async function readEvents(options) {
  const response = await fetch('/api/v1/events?ticks=true', options);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let unfinished = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (unfinished + part.value).split('\n');
    unfinished = lines.pop();
    for (const line of lines) onEvent(line.match(/^event: ?(.*)/)?.[1]);
  }
}

/** @param {string | undefined} type */
function onEvent(type) {
  if (type === 'tick') {
    heardAt = performance.now();
    tabs.postMessage('tick');
  } else if (CHANGES.includes(type)) {
    tabs.postMessage('change');
  }
}

self.onconnect = (event) => (event.ports[0].onmessage = keepConnected);
self.onmessage = keepConnected;
