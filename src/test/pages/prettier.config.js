export default {
  printWidth: 120,
  quoteProps: 'preserve',
  experimentalOperatorPosition: 'start',
  // Whitespace in the templates of lit-html is content.
  embeddedLanguageFormatting: 'off',
  singleQuote: true,
};
