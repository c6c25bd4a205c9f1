// Width and indentation come from .editorconfig.
export default {singleQuote: true, bracketSpacing: false, arrowParens: 'avoid'};
