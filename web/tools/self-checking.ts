// Builds self-checking.html: the verification page with its script, styles and WebAssembly inline.
// src/document/self_checking_evidence_page.c fills its three comments.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import vue from '@vitejs/plugin-vue'
import { build, type Plugin, type Rolldown } from 'vite'
import { verifierTexts } from './verifier-texts.ts'

const own = (name: string) =>
  fileURLToPath(new URL(`../src/self-checking/${name}`, import.meta.url))
const allowed = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

// The policy forbids every connection. Older browsers need 'unsafe-eval' for WebAssembly.
const page = (script: string, style: string, wasm: Buffer) => `<!doctype html>
<html lang="zh-CN">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data: blob:; style-src 'unsafe-inline'; script-src ${allowed(script)} 'unsafe-eval'">
<title><!--title--></title>
<style>${style}</style>
</head>
<body>
<main>
<section class="cover"><!--cover--></section>
<div id="app"><section class="cover"><h2>尚未核验</h2><p>请用 Chrome、Safari 或 Firefox 浏览器打开本文件。仍然看到这句话的，文件可能不完整，请重新索取。</p></section></div>
</main>
<script type="application/octet-stream" id="archive"><!--archive--></script>
<script type="application/octet-stream" id="verifier">${wasm.toString('base64')}</script>
<script type="module">${script}</script>
</body>
</html>
`

export const selfChecking = (verifyCore: string, target: string[]): Plugin => ({
  name: 'self-checking',
  apply: 'build',
  async generateBundle() {
    const { output } = (await build({
      configFile: false,
      logLevel: 'error',
      plugins: [verifierTexts(), vue()],
      resolve: {
        alias: [
          { find: 'verify-core', replacement: verifyCore },
          { find: /^\.\/(verify\/)?verifier_source$/, replacement: own('embedded-content.ts') },
        ],
      },
      build: {
        write: false,
        target,
        cssCodeSplit: false,
        modulePreload: false,
        rollupOptions: { input: own('main.ts'), output: { format: 'iife' } },
      },
    })) as Rolldown.RolldownOutput
    const script = output[0].code.replace(/<(\/script|!--)/gi, '\\x3c$1')
    const style = output
      .map((one) => (one.type === 'asset' && one.fileName.endsWith('.css') ? one.source : ''))
      .join('')
    const source = page(script, style, readFileSync(join(verifyCore, 'guzheng.wasm')))
    this.emitFile({ type: 'asset', fileName: 'self-checking.html', source })
  },
})
