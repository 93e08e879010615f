// Icons of 16 by 16 pixels. Each is one inline path: `<use>` would build a shadow tree for every icon of every row.
import { html } from '../lit.js';

const RING = 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2Z';

// Path and class. Without a class, the path is drawn as a line.
const ICONS = {
  copy: [
    `M7 5.5h5A1.5 1.5 0 0 1 13.5 7v5a1.5 1.5 0 0 1-1.5 1.5H7A1.5 1.5 0 0 1 5.5 12V7A1.5 1.5 0 0 1 7 5.5Z
     M10.5 5.5V4A1.5 1.5 0 0 0 9 2.5H4A1.5 1.5 0 0 0 2.5 4v5A1.5 1.5 0 0 0 4 10.5h1.5`,
  ],
  down: ['m4.5 6.5 3.5 3.5 3.5-3.5'],
  failed: [
    `M8 1.2a6.8 6.8 0 1 0 0 13.6A6.8 6.8 0 0 0 8 1.2Z
     M10.6 6.5 9.1 8 10.6 9.5 9.5 10.6 8 9.1 6.5 10.6 5.4 9.5 6.9 8 5.4 6.5 6.5 5.4 8 6.9 9.5 5.4Z`,
    'filled',
  ],
  healthy: [`${RING}M5.6 8.2l1.7 1.7 3.2-3.7`],
  menu: ['M3 8h0M8 8h0M13 8h0', 'dots'],
  off: [`${RING}M5 8h6`],
  remove: ['m4 4 8 8m0-8-8 8'],
  running: ['M13.6 6.5A6 6 0 1 0 14 8M14 2.8v3.7h-3.7'],
  search: ['M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9ZM10.5 10.5 14 14'],
  user: ['M8 2.3a2.7 2.7 0 1 0 0 5.4 2.7 2.7 0 0 0 0-5.4ZM2.8 14c.6-4.6 9.8-4.6 10.4 0'],
  waiting: [RING, 'dashed'],
  warning: [
    `M7.57 1.95a.5.5 0 0 1 .86 0l6.6 11.4a.5.5 0 0 1-.43.75H1.4a.5.5 0 0 1-.43-.75Z
     M7.3 6.1v3.6h1.4V6.1ZM7.3 11.4v1.2h1.4v-1.2Z`,
    'filled',
  ],
};

export function icon(name) {
  const [path, look = ''] = ICONS[name];
  return html`<svg class="icon ${look}" aria-hidden="true"><path d=${path} /></svg>`;
}
