import js from '@eslint/js'
import { globalIgnores } from 'eslint/config'
import prettier from 'eslint-config-prettier'
import vue from 'eslint-plugin-vue'
import globals from 'globals'
import ts from 'typescript-eslint'

export default [
  globalIgnores(['node_modules/', 'verify-core/', 'src/api/', 'src/components.d.ts']),
  js.configs.recommended,
  ...ts.configs.recommended,
  ...vue.configs['flat/recommended'],
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    files: ['**/*.vue'],
    languageOptions: { parserOptions: { parser: ts.parser } },
    rules: {
      'vue/multi-word-component-names': 'off',
      'vue/no-v-html': 'error', // texts of users stay text
      'vue/require-default-prop': 'off',
      'no-undef': 'off', // vue-tsc knows better
    },
  },
  prettier,
]
