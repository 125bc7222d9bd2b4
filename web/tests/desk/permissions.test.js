// Menus, the dialog for reasons and codes, a reveal and an export, for test_permissions.py.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { createHmac } from 'node:crypto'
import { after, test } from 'node:test'
import { fill } from '../forms.js'
import { BANK, COURT, checkPage, closeBrowser, openBrowser, openPage } from '../world.js'

const PEOPLE = JSON.parse(process.env.PEOPLE)
const MARKERS = JSON.parse(process.env.MARKERS)
const browser = await openBrowser()
const page = await openPage(browser, 'about:blank')
after(() => closeBrowser(browser))

const visit = async (who, path) => {
  const url = who.startsWith('bank') ? BANK : COURT
  const [name, value] = PEOPLE[who][0].split('=')
  await page.context().addCookies([{ name, value, url }])
  await page.goto(url + path)
}
const codeOf = (who) => {
  const step = Buffer.alloc(8)
  step.writeUInt32BE(Math.floor(Date.now() / 30_000), 4)
  const mac = createHmac('sha1', Buffer.from(PEOPLE[who][1], 'hex')).update(step).digest()
  return String((mac.readUInt32BE(mac[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0')
}
const dialog = page.getByRole('dialog', { name: '操作确认' })
const answer = async (label, text) => {
  await dialog.getByLabel(label).waitFor()
  await page.keyboard.type(`${text}\n`)
}
const press = (name) => page.getByRole('button', { name, exact: true }).click()

test('administrators land on a page of their own', async () => {
  for (const [who, home] of [
    ['bank security', 'accounts'],
    ['bank auditor', 'log'],
    ['court security', 'accounts'],
    ['court supervisor', 'late'],
  ]) {
    await visit(who, '/')
    await page.waitForURL(`**/${home}`)
    await page.locator('main h1').waitFor()
    assert.equal(await page.locator('.blank.error, header [role=search]').count(), 0, who)
  }
})

test('a reveal asks for a reason and a code, and ends after a minute', async () => {
  const phone = MARKERS.find((marker) => marker.startsWith('154'))
  await page.clock.install()
  await visit('bank officer', '/loans')
  await page.locator('main input').fill(phone.slice(-4))
  await press('查找')
  await press('查看完整信息')
  await press('联系客户')
  await dialog.getByRole('button', { name: '取消' }).click()
  await page.locator('main').getByText('本操作须输入动态口令').waitFor()
  await press('查看完整信息')
  await press('其他')
  await answer('理由', '回访')
  await answer('动态口令', '12345')
  await dialog.getByRole('alert').waitFor()
  await checkPage(page, 'safeguard')
  await answer('动态口令', codeOf('bank officer'))
  await page.getByText(phone).waitFor()
  await page.clock.fastForward(60_000)
  await page.getByText(phone).waitFor({ state: 'detached' })
})

test('no personal data is in the title, the address or the storage', async () => {
  await page.locator('main tbody a').click()
  await page.getByRole('heading', { name: MARKERS[1] }).waitFor()
  const kept = await page.evaluate(() =>
    JSON.stringify([document.title, decodeURI(location.href), localStorage, sessionStorage]),
  )
  assert.deepEqual(
    MARKERS.filter((marker) => kept.includes(marker)),
    [],
  )
})

test('an export is requested, approved with a code, downloaded and verified', async () => {
  await visit('bank officer', '/exports')
  await press('申请导出')
  await fill(page, {
    合同编号: `${MARKERS[0]}\nHT-2026-0002`,
    导出内容: '存证证书',
    用途: '监管检查',
  })
  await page.getByText('已提交，等待审批').waitFor()
  await visit('bank reviewer', '/exports')
  await page.getByRole('heading', { name: '1 项导出待办理' }).waitFor()
  await checkPage(page, 'exports')
  await press('批准')
  await fill(page, {})
  await answer('动态口令', codeOf('bank reviewer'))
  await page.getByRole('heading', { name: '暂无待办理的导出' }).waitFor()
  await visit('bank officer', '/exports')
  const [file] = await Promise.all([page.waitForEvent('download'), press('下载文件')])
  assert.match(file.suggestedFilename(), /^导出-DC\d+\.zip$/)
  // The guarantor's certificate needs no original.
  const second =
    'import sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); print(z.read(z.filelist[1]).hex())'
  const hex = execFileSync('python3', ['-c', second, await file.path()]).toString()
  await page.goto(`${BANK}/verify`)
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'a.pdf', mimeType: 'application/pdf', buffer: Buffer.from(hex, 'hex') })
  await page.getByRole('heading', { name: /有效/ }).first().waitFor()
})
