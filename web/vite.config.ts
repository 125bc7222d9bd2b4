import { fileURLToPath } from 'node:url'
import { VantResolver } from '@vant/auto-import-resolver'
import vue from '@vitejs/plugin-vue'
import Components from 'unplugin-vue-components/vite'
import { ElementPlusResolver } from 'unplugin-vue-components/resolvers'
import { defineConfig, type Plugin } from 'vite'
import { helpPages } from './tools/help-pages.ts'
import { offlineWorker } from './tools/offline-worker.ts'
import { programWords } from './tools/program-words.ts'
import { selfChecking } from './tools/self-checking.ts'

/** Vant's icon font is a data: URI with a fallback on somebody else's server, so it goes. */
const noIconFont = (): Plugin => ({
  name: 'no-icon-font',
  enforce: 'pre',
  transform: (code, id) =>
    /vant\/(es|lib)\/icon\/index\.css/.test(id)
      ? { code: code.replace(/@font-face\s*\{[^}]*\}/g, ''), map: null }
      : null,
})

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url))
// verify-core is built from the same C as the program; tools/build-pages.sh says where it lies.
const verifyCore = process.env.VERIFY_CORE ?? here('../build/verify-core')
const target = ['chrome78', 'safari13.1', 'firefox115']

export default defineConfig({
  plugins: [
    noIconFont(),
    programWords(),
    offlineWorker('open'),
    helpPages(),
    selfChecking(verifyCore, target),
    vue(),
    Components({
      dirs: [],
      dts: 'src/components.d.ts',
      resolvers: [ElementPlusResolver({ importStyle: 'css' }), VantResolver()],
    }),
  ],
  resolve: { alias: { 'verify-core': verifyCore } },
  build: {
    outDir: process.env.DIST ?? 'dist',
    emptyOutDir: true,
    target,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rollupOptions: {
      input: Object.fromEntries(
        ['bank', 'court', 'phone', 'party', 'open'].map((name) => [name, here(`./${name}.html`)]),
      ),
    },
  },
})
