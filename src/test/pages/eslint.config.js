import css from '@eslint/css';
import js from '@eslint/js';
import globals from 'globals';

/** CSS features that the oldest browsers in docs/reference/pages.md lack. Each is optional or has a fallback. */
const optional = {
  allowAtRules: ['page'],
  allowFunctions: ['color-mix', 'fit-content'], // those browsers have the latter for a grid's tracks, where we use it
  allowProperties: [
    'accent-color',
    'appearance',
    'color-scheme',
    'contain-intrinsic-size',
    'content-visibility',
    'field-sizing',
    'mask',
    'forced-color-adjust',
    'hyphens',
    'outline',
    'overscroll-behavior',
    'scrollbar-gutter',
    'scrollbar-width',
    'user-select',
  ],
  allowPropertyValues: { overflow: ['clip'], 'overflow-wrap': ['anywhere'] },
  allowSelectors: ['backdrop', 'dir', 'focus-visible', 'has'],
  allowUnits: ['dvh'],
};

export default [
  {
    files: ['**/*.css'],
    plugins: { css },
    language: 'css/css',
    rules: { 'css/use-baseline': ['error', { available: 2021, ...optional }] },
  },
  { files: ['**/*.js'], ...js.configs.recommended },
  {
    files: ['**/*.js'],
    languageOptions: { globals: { ...globals.browser, SwaggerUIBundle: 'readonly' } },
    rules: {
      // Recommended since ESLint 10, but the scripts have not been checked against them.
      'no-unassigned-vars': 'off',
      'no-useless-assignment': 'off',
      'preserve-caught-error': 'off',
      eqeqeq: 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'max-len': ['error', { code: 120 }],
      // Syntax of Safari 16.4: an older browser would not even read the file.
      'no-restricted-syntax': ['error', 'StaticBlock', 'Literal[regex.pattern=/\\(\\?<[=!]/]'],
    },
  },
  { files: ['unit/**'], languageOptions: { globals: globals.node } },
];
