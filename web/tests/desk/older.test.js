// Older browsers, as far as today's Chromium and compatibility data can tell. engines.test.js has
// the browsers themselves.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { contractPapers } from '../cases.js'
import { lackingIn, scriptsOf } from '../lacking.js'
import { BANK, COURT, FOLDER, closeBrowser, openBrowser } from '../world.js'

const SUBSTITUTED = ['.stream', 'DecompressionStream']
const CORE_JS = ['.at', '.replaceAll']
/** Libraries ask whether these are there, or have something of their own by that name. */
const HARMLESS =
  `.toReversed .toSorted .toSpliced BigInt64Array BigUint64Array Float16Array MathMLElement
  scheduler .startViewTransition .Segmenter FinalizationRegistry`.split(/\s+/)
/** The library asks whether the method is there. */
const SEALING = ['0n', '.setBigUint64']
const WEBKIT = 'AppleWebKit/605.1.15 (KHTML, like Gecko)'
const OLD_IPHONE = `Mozilla/5.0 (iPhone; CPU iPhone OS 13_4 like Mac OS X) ${WEBKIT} Mobile/15E148`

let browser
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

test('no script uses what the oldest browser of its page lacks', async () => {
  const phones = { chrome: 78, safari_ios: 13.4, firefox: 115 }
  const desks = { chrome: 83, firefox: 115 }
  for (const [address, versions, known] of [
    [`${BANK}/phone`, phones, []],
    [`${BANK}/verify`, phones, CORE_JS],
    [`${BANK}/`, desks, [...CORE_JS, '0n']],
    [`${COURT}/`, desks, [...CORE_JS, '0n']],
  ]) {
    const scripts = await scriptsOf(address)
    // The phone loads the sealing module only where it has BigInt, which iOS has since 14.
    const seals = (script) => script.includes('guzheng/sealed/v1')
    const lacking = [
      ...lackingIn(
        scripts.filter((script) => !seals(script)),
        versions,
      ),
      ...lackingIn(scripts.filter(seals), { ...versions, safari_ios: 14 }).filter(
        (name) => !SEALING.includes(name),
      ),
    ]
    assert.ok(lacking.includes('.toSorted'), `${address}: its scripts were read`)
    const allowed = [...SUBSTITUTED, ...HARMLESS, ...known]
    assert.deepEqual(
      lacking.filter((name) => !allowed.includes(name)),
      [],
      address,
    )
  }
})

test('only a browser that needs it gets the weaker policy, and only where evidence is checked', async () => {
  const android = (version) =>
    `Mozilla/5.0 (Linux; Android 9; wv) Version/4.0 Chrome/${version}.0.1 Mobile Safari/537.36`
  const mac = (version) => `Mozilla/5.0 (Macintosh) ${WEBKIT} Version/${version} Safari/605.1.15`
  const isWeaker = async (path, agent) => {
    const { headers } = await fetch(BANK + path, { headers: { 'User-Agent': agent } })
    return headers.get('Content-Security-Policy').includes(" 'unsafe-eval'")
  }
  for (const agent of [android(78), android(96), mac('15.6'), OLD_IPHONE]) {
    assert.ok((await isWeaker('/phone', agent)) && (await isWeaker('/verify', agent)), agent)
    assert.ok(!(await isWeaker('/', agent)), agent)
  }
  const today = [android(97), mac('16.0'), OLD_IPHONE.replace('13_4', '16_0'), 'Firefox/140.0']
  for (const agent of [...today, 'Chrome/', ''])
    assert.ok(!(await isWeaker('/phone', agent)), agent)
})

/** As an old iPhone has it. */
const takeAway = () => {
  for (const name of ['DecompressionStream', 'BigInt', 'HTMLDialogElement']) delete window[name]
  for (const name of ['arrayBuffer', 'stream', 'text']) delete Blob.prototype[name]
  for (const type of [Array, String, Object.getPrototypeOf(Uint8Array)]) delete type.prototype.at
  delete String.prototype.replaceAll
  delete DataView.prototype.getBigUint64
}
const openOld = async (path, lacks = takeAway) => {
  const context = await browser.newContext({ userAgent: OLD_IPHONE, locale: 'zh-CN' })
  await context.addInitScript(lacks)
  const page = await context.newPage()
  await page.goto(BANK + path)
  return page
}
const verdictOn = async (page, file) => {
  await page.setInputFiles('input[name=files]', file)
  return page.locator('.answers > :not(.working) h1').first().innerText()
}

test('packages and certificates in PDF are checked without the newer functions', async () => {
  const { zip, pdf } = contractPapers()
  assert.match(await verdictOn(await openOld('/verify'), zip), /^有效/)
  assert.match(await verdictOn(await openOld('/verify'), pdf), /^(有效|尚不完整)/)
  const damaged = readFileSync(zip)
  damaged[damaged.length >> 1] ^= 1
  writeFileSync(`${FOLDER}/damaged.zip`, damaged)
  assert.match(
    await verdictOn(await openOld('/verify'), `${FOLDER}/damaged.zip`),
    /^(无效|无法核验)/,
  )
  const without = await openOld('/verify', () => delete window.WebAssembly)
  assert.match(await verdictOn(without, zip), /浏览器版本过低/)
})

test('a desk that cannot open says which browser it needs', async () => {
  const page = await openOld('/')
  await page.getByText('很可能是浏览器版本过低').waitFor()
  assert.equal(await page.locator('input').count(), 0)
})
