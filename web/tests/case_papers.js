// The browser's part of tests/web/test_case_papers.py, which makes the files in FOLDER.
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { checkPhone, download, pdfText, sees, tap } from './party.js'
import { FOLDER, checkPage, closeBrowser, openBrowser, openPage } from './world.js'

const { ADDRESS, ENTRY, INDEX } = process.env
const [VERIFY, CODE] = ADDRESS.split('#')
const FOUND = `账本第 ${Number(INDEX).toLocaleString('en-US')} 号（自 0 起），由 鲁商示范银行 登记`
const give = (page, name) =>
  page.locator('input[type=file]').first().setInputFiles(`${FOLDER}/${name}`)
const verdict = (page, word) => page.locator('.answers h1', { hasText: word }).waitFor()

let browser
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

test('a defendant saves the report and the file for his lawyer', async () => {
  const phone = await openPage(browser, ENTRY, 390)
  await tap(phone, '银行的证据')
  assert.match(pdfText(await download(phone, '保存法院的核验报告')), /证据核验报告/)
  await checkPhone(phone, 'report')
  await phone.goBack()
  await tap(phone, '给律师一份')
  writeFileSync(`${FOLDER}/case.html`, await download(phone, '保存这个文件'))
  await checkPhone(phone, 'case-file')
})

test('the file checks itself without a network, and notices a changed original', async () => {
  const page = await openPage(browser, 'about:blank')
  await page.context().setOffline(true)
  await page.goto(pathToFileURL(`${FOLDER}/case.html`).href)
  await verdict(page, /^\s*有效/)
  await sees(page, '为起诉制作，原始记录未核对')
  await page.getByText('文书和未附证书的材料').click()
  await checkPage(page, 'case-file')
  assert.match(pdfText(await download(page, '证据核验报告.pdf')), /存证明显延迟/)
  await give(page, 'receipt.pdf')
  await verdict(page, '没有相同的原件')
  await give(page, 'contract.pdf')
  await sees(page, '存证时登记的内容')
  await verdict(page, /^\s*有效/)
  await page.goto(pathToFileURL(`${FOLDER}/altered.html`).href)
  await sees(page, '本文件中有证据未通过核验')
  await checkPage(page, 'case-file-altered')
  await verdict(page, /^\s*无效/)
})

test("the court's page verifies such a file", async () => {
  const page = await openPage(browser, VERIFY)
  await give(page, 'case.html')
  await verdict(page, /^\s*有效/)
  await give(page, 'altered.html')
  await verdict(page, /^\s*无效/)
})

test('a scanned or typed code finds the record', async () => {
  const page = await openPage(browser, ADDRESS, 390)
  await sees(page, FOUND)
  await checkPage(page, 'verify-by-code')
  for (const [typed, answer] of [
    [CODE.slice(0, 15) + (CODE[15] === 'A' ? 'B' : 'A'), '链上无此'],
    [CODE.slice(0, 16).toLowerCase().match(/.{4}/g).join('－'), FOUND],
  ]) {
    await page.fill('#fingerprint', typed)
    await page.keyboard.press('Enter')
    await sees(page, answer)
  }
})

test('a photograph is read on the device, also one with a GZ1 code', async () => {
  const page = await openPage(browser, VERIFY)
  const sent = []
  page.on('request', (asked) => asked.method() !== 'GET' && sent.push(asked.url()))
  for (const [name, answer] of [
    ['older.jpg', FOUND],
    ['tiny.jpg', '未能识别二维码'],
    ['photo.jpg', FOUND],
  ]) {
    await give(page, name)
    await sees(page, answer)
  }
  await verdict(page, '照片无法核对')
  await sees(page, '查到记录不表示纸面内容属实')
  await checkPage(page, 'verify-photo')
  assert.deepEqual(sent, [])
})
