// The browser's part of tests/web/test_web_view.py, at 360 px. This Chromium has no PDF viewer, and
// here it saves nothing. Like an app, the test gets only the address of a download.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { checkPhone, closeViewer, pdfText, sees, tap, viewerOf } from './party.js'
import { BANK, closeBrowser, openBrowser, signInPhone } from './world.js'

const { SCENE, ENTRY, NUMBER, PASSWORD, LOAN } = process.env
const ANDROID =
  'Mozilla/5.0 (Linux; Android 13; V2 Build/TP1A; wv) AppleWebKit/537.36 (KHTML, like Gecko) ' +
  'Version/4.0 Chrome/120.0.0.0 Mobile Safari/537.36'
const WECHAT = `${ANDROID} MicroMessenger/8.0.50`

let browser, page
const downloads = []
const drawn = []
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

/** In the page. */
const refuseWhatWebViewsLack = () => {
  window.open = () => console.error('a new window')
  const { click } = HTMLAnchorElement.prototype
  HTMLAnchorElement.prototype.click = function () {
    if (this.protocol === 'blob:') console.error('a blob: address')
    else click.call(this)
  }
}
const openWebView = async (url, userAgent, storageState) => {
  const viewport = { width: 360, height: 740 }
  const options = { viewport, userAgent, storageState, locale: 'zh-CN', acceptDownloads: false }
  const context = await browser.newContext({ ...options, reducedMotion: 'reduce' })
  await context.addInitScript(refuseWhatWebViewsLack)
  page = await context.newPage()
  page.said = []
  page.on('pageerror', (error) => page.said.push(error.message))
  page.on('console', (m) => {
    if (m.type() === 'error' && !/status of 4\d\d/.test(m.text())) page.said.push(m.text())
  })
  page.on('download', (file) => downloads.push(file.url()))
  page.on('request', (asked) => drawn.push(...new URL(asked.url()).searchParams.getAll('page')))
  await page.goto(url)
}

const look = async (name) => {
  assert.equal(await page.locator('a[download], a[target], a[href^="blob:"]').count(), 0, name)
  await checkPhone(page, `web-view-${name}`)
  await page.setViewportSize({ width: 360, height: 740 })
}
const picture = async (number) => {
  const image = viewerOf(page).getByAltText(`第 ${number} 页`)
  await image.evaluate((loaded) => loaded.decode())
  return image
}
const read = async (button) => {
  const before = downloads.length
  await tap(page, button)
  const image = await picture(1)
  assert.equal(downloads.length, before, `${button} starts no download`)
  return image
}
/** As the app's downloader, which has no cookie. */
const fetchFile = async (address) => {
  const answer = await fetch(address)
  assert.equal(answer.status, 200)
  const name = decodeURIComponent(answer.headers.get('Content-Disposition').split("UTF-8''")[1])
  return { name, content: Buffer.from(await answer.arrayBuffer()) }
}
const save = async (button) => {
  const [file] = await Promise.all([page.waitForEvent('download'), tap(page, button)])
  await sees(page, '请在手机的下载内容里找')
  return fetchFile(file.url())
}

const defendant = () => {
  test('a long paper loads as it is scrolled, and can be enlarged', async () => {
    await openWebView(ENTRY, ANDROID)
    await tap(page, '法院收到的')
    await tap(page, '账本')
    const first = await read('打开交的文件')
    assert.equal((await first.boundingBox()).width, 360)
    await viewerOf(page).getByText('第 12 页，共 12 页').scrollIntoViewIfNeeded()
    const last = await picture(12)
    assert.ok(!drawn.includes('6'), `pages ${drawn}`)
    await tap(page, '放大')
    await tap(page, '放大')
    assert.equal((await last.boundingBox()).width, 1080)
    assert.ok(!drawn.includes('6'), 'the reader keeps his place')
    await look('enlarged')
    await tap(page, '看文字')
    await sees(page, '这一页读不出文字')
  })

  test('it is saved under its name, and the back key returns to the page', async () => {
    assert.match((await save('保存文件')).name, /账本.*\.pdf$/)
    await page.goBack()
    await viewerOf(page).waitFor({ state: 'detached' })
    assert.match((await save('保存存证证书')).name, /^被告.*\.gzcert$/)
    await look('saved')
  })

  test('a page that fails can be asked for again', async () => {
    const refusal = { status: 429, json: { code: 'too_many', detail: '请稍后再试' } }
    await page.route(/view=page/, (route) => route.fulfill(refusal), { times: 1 })
    await tap(page, '打开回执')
    await sees(page, '请稍后再试')
    await tap(page, '再试一次')
    await picture(1)
    await look('receipt')
    await closeViewer(page)
  })

  test('a photograph is shown as it is', async () => {
    await tap(page, '返回')
    await tap(page, '收条')
    assert.equal(await (await read('打开交的文件')).evaluate((image) => image.naturalWidth), 900)
    await closeViewer(page)
  })

  test('WeChat gets an address for a browser', async () => {
    const before = downloads.length
    const session = await page.context().storageState()
    await openWebView(new URL('/party/evidence/1', ENTRY).href, WECHAT, session)
    await read('打开文件')
    await tap(page, '保存文件')
    await sees(page, '微信里不能保存文件')
    await tap(page, '复制下载地址')
    await sees(page, '地址已复制')
    await look('wechat')
    const { name, content } = await fetchFile(await page.getByLabel('下载地址').inputValue())
    assert.equal(name, '原告证据1.pdf')
    assert.match(pdfText(content), /合同/)
    assert.equal(downloads.length, before)
  })

  test('the end of the session hides the paper', async () => {
    await page.context().clearCookies()
    await tap(page, '保存文件')
    await sees(page, '请再确认一次是您本人')
    await viewerOf(page).waitFor({ state: 'hidden' })
  })

  test('a blank form opens and is saved without a session', async () => {
    await openWebView(new URL('/party', ENTRY).href, ANDROID)
    await tap(page, '不想在手机上办')
    await read('下载授权委托书')
    assert.equal((await save('保存文件')).name, '授权委托书.pdf')
  })
}

const borrower = () => {
  test('the contract opens, and is saved under its name', async () => {
    await openWebView(`${BANK}/phone/loans/${LOAN}`, ANDROID)
    await signInPhone(page, NUMBER, PASSWORD)
    await tap(page, '打开合同，保存证书')
    await sees(page, '存证的内容')
    assert.equal((await save('保存证书')).name, '借款合同.gzcert')
    await look('record')
    await read(/^打开/)
    await look('contract')
    assert.equal((await save('保存文件')).name, '借款合同.pdf')
  })

  test('so does the copy of his data', async () => {
    await page.goto(`${BANK}/phone/data/${LOAN}`)
    await tap(page, '下载我的信息')
    const { name, content } = await save('下载 JSON')
    assert.equal(name, '我的信息.json')
    assert.ok(JSON.stringify(JSON.parse(content)).includes(NUMBER))
    await read('打开 PDF')
    await look('data')
  })
}

;({ defendant, borrower })[SCENE]()
