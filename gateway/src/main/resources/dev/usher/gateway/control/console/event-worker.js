// Holds the one event stream that all tabs share: over HTTP/1.1 a browser has only six connections to a host.
// Each visible tab with a login sends a message every second; so nothing reconnects for nobody.

const SILENCE_MAX_MS = 5000;
const CHANGES = ['cluster.changed', 'director.changed', 'token.changed', 'device.changed', 'activity', 'reset'];

const tabs = new BroadcastChannel('usher-events');
let stream;
let heardAt;

function keepConnected() {
  if (stream && stream.readyState !== EventSource.CLOSED && performance.now() - heardAt < SILENCE_MAX_MS) return;
  stream?.close();
  heardAt = performance.now();
  stream = new EventSource('/api/v1/events?ticks=true');
  stream.onerror = () => stream.close();
  stream.addEventListener('tick', () => {
    heardAt = performance.now();
    tabs.postMessage('tick');
  });
  for (const type of CHANGES) stream.addEventListener(type, () => tabs.postMessage('change'));
}

self.onconnect = (event) => (event.ports[0].onmessage = keepConnected);
self.onmessage = keepConnected;
