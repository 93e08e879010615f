// What the console says of one source, and whether a search finds it. Only the gateway decides what is valid.
import { number } from '../format.js';
import { html } from '../lit.js';

/** @param {string} source */
export const sourceKind = (source) =>
  source.includes('/') ? 'CIDR block' : source.includes('-') ? 'Range' : 'Single address';

/**
 * How many addresses a source has; null for a range of IPv6 addresses, and for an incomplete IPv4 address.
 * @param {string} source
 */
export function addressCount(source) {
  const ipv6 = source.includes(':');
  if (!ipv6 && !source.split('-').every((part) => /^\s*(\d+\.){3}\d/.test(part))) return null;
  if (source.includes('/')) {
    const hostBits = (ipv6 ? 128 : 32) - parseInt(source.split('/')[1]);
    return hostBits > 32 ? html`2<sup>${hostBits}</sup>` : hostBits >= 0 ? number(2 ** hostBits) : null;
  }
  if (!source.includes('-')) return '1';
  const [first, last] = source
    .split('-')
    .map((end) => end.split('.').reduce((value, part) => value * 256 + Number(part), 0));
  return last >= first ? number(last - first + 1) : null;
}

/** @param {string} source */
export function describeSource(source) {
  // Only the gateway reads netmasks and other dashes; once saved, the source has its clean form.
  if (/\/.*\.|\d\s+\d|[^ -~]/.test(source)) return '';
  const addresses = addressCount(source);
  return addresses && addresses !== '1'
    ? html`${sourceKind(source)}, ${addresses} addresses`
    : source && sourceKind(source);
}

const IPV4_MAPPED = 0xffffn;

/**
 * An IPv4 address has the value of its mapped IPv6 address. Null for what is no address.
 * @param {string} text
 */
function addressValue(text) {
  const url = `http://[${text.includes(':') ? '' : '::ffff:'}${text}]`;
  if (!/[.:]/.test(text) || !URL.canParse(url)) return null;
  const [head, tail = []] = new URL(url).hostname
    .slice(1, -1)
    .split('::')
    .map((part) => part.split(':').filter(Boolean));
  const groups = [...head, ...Array(8 - head.length - tail.length).fill('0'), ...tail];
  return BigInt(`0x${groups.map((group) => group.padStart(4, '0')).join('')}`);
}

/**
 * @param {string} source
 * @param {bigint} address
 */
function covers(source, address) {
  const [, start = '', end = start, length] = source.match(/^([^/-]+)(?:-(.+)|\/(\d{1,3}))?$/) ?? [];
  const [first, base] = [start, end].map(addressValue);
  if (first === null || base === null) return false;
  const hostBits = length ? (start.includes(':') ? 128 : 32) - Number(length) : 0;
  const last = base + (1n << BigInt(hostBits)) - 1n;
  return first <= address && address <= last && (first >> 32n === IPV4_MAPPED) === (address >> 32n === IPV4_MAPPED);
}

/**
 * A whole address finds the sources that cover it, and any other text those that contain it.
 * @param {string} search
 * @returns {(source: string) => boolean}
 */
export function sourceFilter(search) {
  const text = search.trim().toLowerCase();
  const address = text.endsWith(':') ? null : addressValue(text);
  return (source) => (address === null ? source.toLowerCase().includes(text) : covers(source, address));
}
