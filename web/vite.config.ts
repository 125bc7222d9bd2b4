import { fileURLToPath } from 'node:url'
import vue from '@vitejs/plugin-vue'
import Components from 'unplugin-vue-components/vite'
import { ElementPlusResolver } from 'unplugin-vue-components/resolvers'
import { defineConfig, type Plugin } from 'vite'
import { helpPages } from './tools/help-pages.ts'
import { offlineWorker } from './tools/offline-worker.ts'
import { verifierTexts } from './tools/verifier-texts.ts'
import { selfChecking } from './tools/self-checking.ts'

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url))
// verify-core is built from the same C as the program; tools/build-pages.sh says where it lies.
const verifyCore = process.env.VERIFY_CORE ?? here('../build/verify-core')
const target = ['chrome78', 'safari13.1', 'firefox115']

/** With this first line, Chromium compiles the script on another thread while it downloads. */
const compileHint = (): Plugin => ({
  name: 'compile-hint',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      for (const chunk of Object.values(bundle))
        if (chunk.type === 'chunk' && chunk.isEntry)
          chunk.code = `//# allFunctionsCalledOnLoad\n${chunk.code}`
    },
  },
})

const deskPlugins = () => [
  offlineWorker('open'),
  helpPages(),
  selfChecking(verifyCore, target),
  Components({
    dirs: [],
    dts: 'src/components.d.ts',
    resolvers: [ElementPlusResolver({ importStyle: 'css' })],
  }),
]

// The modes `phone` and `party` build those pages by themselves. A phone then loads one script and
// one style sheet, with only the parts of Vue that its page uses.
export default defineConfig(({ mode }) => {
  const isForPhones = ['phone', 'party'].includes(mode)
  const entries = isForPhones ? [mode] : ['bank', 'court', 'open']
  return {
    plugins: [
      verifierTexts(),
      vue({ features: { optionsAPI: !isForPhones } }),
      isForPhones ? compileHint() : deskPlugins(),
    ],
    resolve: { alias: { 'verify-core': verifyCore } },
    build: {
      outDir: process.env.DIST ?? 'dist',
      emptyOutDir: !isForPhones,
      target,
      assetsInlineLimit: 0,
      modulePreload: { polyfill: false },
      reportCompressedSize: false,
      rollupOptions: {
        input: Object.fromEntries(entries.map((name) => [name, here(`./${name}.html`)])),
      },
    },
  }
})
