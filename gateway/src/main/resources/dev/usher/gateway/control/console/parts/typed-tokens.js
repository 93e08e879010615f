// Reads attributes and lists of tokens as people type them, by the rule of the command line's TypedAttributes.
import { ApiError } from '../api.js';

const NEXT_PAIR = String.raw`[A-Za-z0-9][\w.-]{0,63}\s*=`;
const QUOTED = `"[^"]*"|'[^']*'|[“„‘][^“”’]*[“”’]`;
const TOKEN = /^"?([^\s,;"]+)"?[\s,;]+"?((?:sha256:)?[0-9a-f]{64})"?(?:[\s,;]+(.*))?$/i;
const HEADER = /^\W*name\W+digest\b/i;

/** @param {string} plain matches a value without quotes */
const pairPattern = (plain) =>
  new RegExp(
    String.raw`([^=\s]+)\s*=(?:\s+(?!\s|${NEXT_PAIR}))?(?:(${QUOTED})|(${plain}))(?:[\s,;]+(?=${NEXT_PAIR})|[\s,;]*$)`,
    'gy',
  );
const IN_FIELD = pairPattern(String.raw`${NEXT_PAIR}[^=,;\s].*|[^\s"].*?`);
const IN_LIST = pairPattern(String.raw`${NEXT_PAIR}[^=,;\s]\S*?(?=[,;]?(?:\s|$))|[^\s"]\S*?`);

/** @param {string} detail */
const invalid = (detail) => new ApiError(422, { code: 'invalid', detail });

/**
 * @param {string[]} lines
 * @param {Record<string, string>} stored a line that shows one of these keeps its value, whatever it contains
 */
export function readAttributes(lines, stored = {}) {
  return byName(
    lines.flatMap((line) => {
      const unchanged = Object.entries(stored).find((pair) => pair.join('=') === line);
      const pairs = unchanged ? [unchanged] : readPairs(line, IN_FIELD);
      if (!pairs) throw invalid(`Attribute ${line} (expected: name=value, each name once)`);
      return pairs;
    }),
  );
}

/** @param {string[]} lines */
export const readTokens = (lines) =>
  lines.slice(HEADER.test(lines[0] ?? '') ? 1 : 0).map((line, index) => {
    const [, name, digest, rest = ''] = line.match(TOKEN) ?? [];
    const pairs = readPairs(rest.replace(/^"((?:[^"]|"")*)"$/, '$1').replaceAll('""', '"'), IN_LIST);
    if (!name || !pairs) {
      throw invalid(
        `Token ${index + 1} (expected: a name, the 64 hex digits of a SHA-256, and any name=value; ` +
          'for a table with a column for each attribute, use usher import tokens)',
      );
    }
    return { name, digest, attributes: byName(pairs) };
  });

/**
 * @param {string} text
 * @param {RegExp} pattern
 * @returns {string[][] | null} null if the text has anything but pairs
 */
function readPairs(text, pattern) {
  const found = [...text.matchAll(pattern)];
  if (found.map(([whole]) => whole).join('') !== text) return null;
  return found.map(([, name, quoted, plain]) => [name, quoted?.slice(1, -1) ?? plain]);
}

/** @param {string[][]} pairs */
function byName(pairs) {
  const twice = pairs.find(([name], index) => pairs.findIndex(([other]) => other === name) < index);
  if (twice) throw invalid(`Attribute ${twice.join('=')} (expected: name=value, each name once)`);
  return Object.fromEntries(pairs);
}
