// Decides when the visible page loads its data again: after each change, and regularly for rates and counts.
import { linkHeaders, session } from './api.js';
import { page, redraw, refresh } from './page.js';

const POLL_MS = 2500;
const SILENCE_MAX_MS = 3000;

let heardAt;
let worker;

export const isLive = () => !worker || performance.now() - heardAt < SILENCE_MAX_MS;

export function startLiveUpdates() {
  if (worker) return;
  const url = '/assets/event-worker.js';
  worker = window.SharedWorker ? new SharedWorker(url).port : new Worker(url);
  heardAt = performance.now();
  new BroadcastChannel('usher-events').onmessage = ({ data }) => {
    heardAt = performance.now();
    if (data === 'change' && isWatched()) refresh();
  };
  document.addEventListener('visibilitychange', check);
  setInterval(check, 1000);
  if (isWatched()) worker.postMessage(linkHeaders());
}

const isWatched = () => session.user && !document.hidden;

function check() {
  if (!isWatched()) return;
  worker.postMessage(linkHeaders());
  if (performance.now() - page.requestedAt > (page.view?.pollMs ?? POLL_MS)) refresh();
  redraw();
}
