/** General lint rules, and the architecture as scripts/lint/ states it. Type-aware and React rules are in .oxlintrc.json. */
import js from '@eslint/js'
import { defineConfig } from 'eslint/config'
import tseslint from 'typescript-eslint'
import { architectureRule } from './scripts/lint/architecture-rule.mjs'
import { PLATFORM_GLOBALS } from './scripts/lint/browser-globals.mjs'
import { cycleRule } from './scripts/lint/cycle-rule.mjs'

const typed = ['**/*.ts', '**/*.tsx']
const nodeGlobals = {
  process: 'readonly',
  console: 'readonly',
  URL: 'readonly',
  Buffer: 'readonly',
  TextEncoder: 'readonly',
  TextDecoder: 'readonly',
}
const timers = { setTimeout: 'readonly', clearTimeout: 'readonly', performance: 'readonly' }

const message = 'Use app/routing/browser-history.ts: browsers limit history writes, so it delays and retries them.'
const HISTORY_WRITES = ['pushState', 'replaceState'].map((property) => ({ property, message }))
const HISTORY_READS = [
  ...['href', 'pathname', 'search', 'hash'].map((property) => ({ object: 'location', property, message })),
  ...['state', 'back'].map((property) => ({ object: 'history', property, message })),
]

export default defineConfig(
  {
    ignores: [
      'dist/',
      'lib/',
      'node_modules/',
      'coverage/',
      'test-results/',
      '.cache/',
      'codec/catalog/generated/',
      '**/*.d.ts',
    ],
  },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  js.configs.recommended,
  {
    files: typed,
    extends: [tseslint.configs.strict],
    rules: {
      // Where a loop's bound proves that an index exists, `!` is plainer than a branch that never runs.
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      eqeqeq: 'error',
    },
  },
  // One property has to fit the types of two releases, and the fields of a frame are known only at run time.
  { files: ['codec/public/{compatibility,frame-types}.ts'], rules: { '@typescript-eslint/no-explicit-any': 'off' } },
  { files: ['**/*.js', '**/*.mjs'], languageOptions: { globals: { ...nodeGlobals, ...timers } } },
  {
    files: ['public/**/*.js'],
    languageOptions: {
      globals: {
        URLSearchParams: 'readonly',
        document: 'readonly',
        localStorage: 'readonly',
        location: 'readonly',
        navigator: 'readonly',
      },
    },
  },
  {
    files: ['codec/**/*.{ts,tsx,mjs}', 'app/**/*.{ts,tsx}', 'cli/**/*.ts'],
    plugins: { wirescope: { rules: { architecture: architectureRule, 'no-cycle': cycleRule } } },
    rules: { 'wirescope/architecture': 'error', 'wirescope/no-cycle': 'error' },
  },
  {
    files: ['app/**/*.{ts,tsx}'],
    ignores: ['app/**/*.test.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector:
            'ImportExpression:not(CallExpression[callee.name=/^(lazyPart|loadCode|tryToLoad)$/] ImportExpression)',
          message: 'Use lazyPart or loadCode of app/ui/: they say what could not be loaded, and try again.',
        },
        {
          selector: 'ImportSpecifier[imported.name="lazy"]',
          message: 'Use lazyPart of app/ui/: a part that React could not load ends the page.',
        },
      ],
    },
  },
  {
    files: ['app/**/*.{ts,tsx}', 'public/**/*.js'],
    ignores: ['app/**/*.test.{ts,tsx}', 'app/testing/**', 'app/routing/browser-history.ts'],
    rules: { 'no-restricted-properties': ['error', ...HISTORY_WRITES] },
  },
  // The embedded frame writes no history, and link.ts gets its URL as an argument.
  {
    files: ['app/{shell,pages}/**/*.{ts,tsx}'],
    ignores: [
      'app/**/*.test.{ts,tsx}',
      'app/routing/browser-history.ts',
      'app/pages/embed/**',
      'app/features/share/link.ts',
    ],
    rules: { 'no-restricted-properties': ['error', ...HISTORY_WRITES, ...HISTORY_READS] },
  },
  {
    files: ['codec/**/*.ts'],
    ignores: ['codec/**/*.test.ts', 'codec/testdata/**', 'codec/catalog/tools/**'],
    rules: { 'no-restricted-globals': ['error', ...PLATFORM_GLOBALS] },
  },
)
