// What the console uses of lit-html. The gateway serves it from its webjar.
export { html, nothing, render, svg } from './lit-html/lit-html.js';
export { keyed } from './lit-html/directives/keyed.js';
export { live } from './lit-html/directives/live.js';
export { repeat } from './lit-html/directives/repeat.js';
