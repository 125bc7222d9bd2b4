// The main ways in Chromium 78 and 83 and in Firefox ESR themselves. `make soak` plays it, with the
// folder of tools/install-old-browsers.sh as OLD_BROWSERS.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { contractPapers } from './cases.js'
import { openFirefox, openOldChromium } from './engines.js'
import { until } from './wait.js'
import { BANK, COURT, CUSTOMERS, FOLDER, passwordOf } from './world.js'

const { OLD_BROWSERS, SHOTS } = process.env
const PATIENCE_MS = 60_000
const ENGINES = {
  'chromium-78': (width) => openOldChromium(`${OLD_BROWSERS}/chromium-78`, width),
  'chromium-83': (width) => openOldChromium(`${OLD_BROWSERS}/chromium-83`, width),
  firefox: (width) => openFirefox('/usr/bin/firefox-esr', width),
}

/** What a person does. The functions that run in the page keep to what Chromium 78 can read. */
class Visit {
  constructor(name, browser) {
    Object.assign(this, { name, browser })
  }
  async until(what, code, ...values) {
    for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(250)) {
      const found = await this.browser.run(code, ...values).catch(() => undefined)
      if (found) return found
    }
    assert.fail(`${what}: ${await this.browser.run(() => document.body.innerText)}`)
  }
  read(words) {
    const find = (pattern) => (new RegExp(pattern).exec(document.body.innerText) || [])[0]
    return this.until(words, find, words)
  }
  press(words, among = 'a, button') {
    const click = (pattern, selector) => {
      const fits = (at) => !at.disabled && new RegExp(pattern).test(at.innerText.trim())
      const found = [...document.querySelectorAll(selector)].find(fits)
      return found && !found.click()
    }
    return this.until(words, click, words, among)
  }
  type(selector, text) {
    const fill = (where, value) => {
      const input = document.querySelector(where)
      input.value = value
      return input.dispatchEvent(new Event('input'))
    }
    return this.until(selector, fill, selector, text)
  }
  async signIn(address, field, name) {
    await this.browser.go(address)
    await this.type(`input[name=${field}]`, name)
    await this.type('input[name=password]', passwordOf(name))
    await this.press('', 'form button[type=submit]')
    const isGone = () =>
      ![...document.querySelectorAll('input[name=password]')].some((at) => at.offsetWidth)
    await this.until('signed in', isGone)
  }
  /** At the bank, in the place of who was there. */
  async takeOver(name, path) {
    await this.browser.run(() => !!(window.isLeft = true))
    await this.press('^退出$')
    await this.until('signed out', () => !window.isLeft)
    await this.signIn(BANK + path, 'user', name)
  }
  /** An act that waits its ten seconds. */
  async decide(words) {
    await this.press(words)
    await this.read('秒后发出')
    await this.until('sent', () => !document.body.innerText.includes('秒后发出'))
  }
  give(paths) {
    const choose = (files) => {
      const chosen = new DataTransfer()
      for (const [name, bytes] of files) chosen.items.add(new File([new Uint8Array(bytes)], name))
      const input = document.querySelector('input[name=files]')
      input.files = chosen.files
      return input.dispatchEvent(new Event('change'))
    }
    return this.until(
      'files',
      choose,
      paths.map((path) => [basename(path), [...readFileSync(path)]]),
    )
  }
  /** The page has its heading, and fits its window. */
  async look(name) {
    await this.until(name, () => !!document.querySelector('h1').innerText)
    await this.until(`${name} fits`, () => document.documentElement.scrollWidth <= innerWidth)
    if (!SHOTS) return
    await sleep(1000)
    writeFileSync(`${SHOTS}/${this.name}-${name}.png`, await this.browser.picture())
  }
}

const visit = (title, names, width, play) => {
  for (const name of names)
    test(`${title} in ${name}`, async () => {
      const browser = await ENGINES[name](width)
      await play(new Visit(name, browser)).finally(browser.close)
    })
}

visit('a borrower checks evidence', ['chromium-78', 'firefox'], 500, async (he) => {
  const [number] = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/gm)
  await he.signIn(`${CUSTOMERS}/phone`, 'id_number', number)
  const isServed = async () => {
    if ((await he.read('查看起诉内容|还没有收到法院送达')) === '查看起诉内容') return true
    await he.browser.go(`${CUSTOMERS}/phone`)
    return false
  }
  await until(isServed, 'the service of the complaint', 300_000)
  await he.look('phone')
  await he.press('查看起诉内容')
  await he.press('查看计算过程')
  await he.read('没还的本金')
  await he.press('^关闭$')
  await he.look('phone-suit')
  await he.press('借款合同', 'a.link')
  await he.press('核对这份文件')
  await he.read('签好以后没有改过')
  await he.look('phone-evidence')
})

visit('anybody checks a package', Object.keys(ENGINES), 1024, async (he) => {
  const { zip } = contractPapers()
  await he.browser.go(`${BANK}/verify`)
  await he.give([zip])
  await he.read('以后，该文件未改动|has not changed')
  await he.look('verify')
  await he.browser.go(`${BANK}/chain`)
  await he.look('chain')
})

visit('a loan is mended, approved and filed', ['chromium-83', 'firefox'], 1440, async (he) => {
  await he.signIn(`${BANK}/`, 'user', 'yu')
  for (const path of ['today', 'intake', 'robots', 'loans', 'settings', 'seals', 'suits']) {
    await he.browser.go(`${BANK}/${path}`)
    await he.look(path)
  }
  const { id, borrower } = await he.browser.run(async () =>
    (await (await fetch('/api/suits')).json()).loans.find((loan) => loan.result === 'ready'),
  )
  await he.browser.go(`${BANK}/suits/${id}?view=papers`)
  await he.press('添加补充内容')
  await he.type('main form textarea', '被告曾口头答应还款。')
  await he.type('main form input', '电话里说的')
  await he.look('own')
  await he.press('', 'main form button[type=submit]')
  await he.press('^起草诉讼$')
  await he.read('第 1 版待另一人复核')
  const reference = await he.read('S\\d{8}-\\d{4}')

  await he.takeOver('feng', '/')
  await he.press(borrower, 'nav button')
  await he.read('被告曾口头答应还款[^]*民事起诉状')
  await he.look('review')
  await he.decide('批准\\s*A$')

  await he.takeOver('yu', `/suits/${reference}`)
  await he.decide('^提交法院$')
  await he.browser.go(`${BANK}/filings?case=${reference}`)
  await he.read('收件回执')
  await he.look('filings')
  await he.signIn(`${COURT}/`, 'user', 'clerk-9922')
  await he.press(borrower, 'tbody a')
  await he.read('登记立案')
  await he.look('court')
})
