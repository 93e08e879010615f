// The rules for every file that .ci/lint gives to ESLint. Paths begin at the project's root.
import js from '@eslint/js';
import globals from 'globals';

const CONSOLE = 'gateway/src/main/resources/**';

/** @type {import('eslint').Linter.Config[]} */
export default [
  {
    // A script with a shebang has no extension.
    files: [() => true],
    languageOptions: { globals: globals.browser },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      ...js.configs.recommended.rules,
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  // Tests and tools run in a browser or in Node, the console only in a browser.
  { ignores: [CONSOLE], languageOptions: { globals: globals.node } },
];
