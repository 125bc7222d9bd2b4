// Handing in batch files by page: what is refused is shown as it stood in the file, mended and
// handed in again; what breaks off leaves nothing behind.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { after, afterEach, before, test } from 'node:test'
import { reloadUntil } from './wait.js'
import {
  BANK,
  FOLDER,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  passwordOf,
  signIn,
} from './world.js'

let browser
before(async () => (browser = await openBrowser()))
afterEach(() => closePages(browser))
after(() => closeBrowser(browser))

// --- files ---------------------------------------------------------------------------------------

// A bank's file is GB 18030; what changes in it is ASCII, so it is edited byte by byte.
const samples = readdirSync(`${FOLDER}/batch`)
const sample = readFileSync(
  `${FOLDER}/batch/${samples.find((n) => n.startsWith('repayment_'))}`,
  'latin1',
).split('\n')
const run = Date.now().toString(36)

/** Row n of a loan of this run; change: cells by their place. */
const row = (n, change = {}) => {
  const cells = sample[1].split('|')
  Object.assign(cells, { 0: `T${run}-${n}`, 1: `LS-T${run}-${n % 40}`, 11: `HX${n}` }, change)
  return cells.join('|')
}
const fileOf = (rows) => Buffer.from([sample[0], ...rows, ''].join('\n'), 'latin1')
const rows = (n, begin = 0) => Array.from({ length: n }, (_, i) => row(begin + i))

/** As somebody saves it who has changed these texts. */
const editWorkbook = (path, changes) => {
  const script = `
import io, json, sys, zipfile
old, new = zipfile.ZipFile(sys.argv[1]), io.BytesIO()
with zipfile.ZipFile(new, "w", zipfile.ZIP_DEFLATED) as z:
    for name in old.namelist():
        text = old.read(name).decode()
        for a, b in json.loads(sys.argv[2]).items() if "sheet1" in name else ():
            assert a in text, a
            text = text.replace(a, b)
        z.writestr(name, text)
sys.stdout.buffer.write(new.getvalue())`
  return execFileSync('python3', ['-c', script, path, JSON.stringify(changes)])
}

const choose = (page, files, field = 'files') =>
  page.setInputFiles(
    `[data-test=${field}]`,
    files.map(([name, buffer]) => ({ name, buffer, mimeType: 'text/plain' })),
  )
const openDesk = async (path = '/intake', width = 1440) => {
  const page = await openPage(browser, `${BANK}${path}`, width)
  await signIn(page, 'yu')
  return page
}
const heading = (page, text) => page.getByRole('heading', { level: 1, name: text }).waitFor()

/** The interface without a page, signed in. */
const openCalls = async () => {
  const answer = await fetch(`${BANK}/api/session`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ user: 'yu', password: passwordOf('yu') }),
  })
  const Cookie = answer.headers.get('set-cookie').split(';')[0]
  const headers = { Cookie, 'X-Csrf-Token': (await answer.json()).csrf }
  const call = async (path, body, more = {}) => {
    const method = body === undefined ? 'GET' : 'POST'
    const said = await fetch(`${BANK}/api/${path}`, {
      method,
      body,
      headers: { ...headers, ...more },
    })
    return { status: said.status, ...(await said.json()) }
  }
  return { headers, call }
}

// --- the way of a file ---------------------------------------------------------------------------

test('a repayment that finds no drawdown is shown and mended', async () => {
  const [, contract, note] = sample[1].split('|')
  const stray = row('stray', { 1: contract, 2: `${note}X`, 4: '0.00', 5: '0.00', 6: '0.00', 7: '' })
  const page = await openDesk()
  await choose(page, [['repayment_stray.txt', fileOf([stray])]])
  await heading(page, '1 行全部接收')
  const strays = page.getByRole('region', { name: /未匹配/ })
  await reloadUntil(page, strays, 600_000)
  const early = strays.getByRole('button', { name: '立即查看' })
  if (await early.isVisible()) await early.click()
  await strays.getByText(`可能为 ${note}`).waitFor()
  await page.mouse.move(0, 0) // a link is paler under it
  await page.evaluate('Promise.all(document.getAnimations().map((a) => a.finished))')
  await checkPage(page, 'intake-stray')
  await strays.getByRole('button', { name: '更正借据编号' }).click()
  assert.equal(await page.getByLabel('正确的借据编号').inputValue(), note)
  await page.getByLabel('更正原因').fill('多写了一位')
  await page.getByRole('button', { name: '登记', exact: true }).click()
  await strays.getByText('已登记，证据编号').waitFor()
})

test('refused rows are shown, downloaded, mended and taken', async () => {
  const page = await openDesk()
  await page.getByRole('heading', { name: '最近提交的文件' }).waitFor()
  const bad = [
    row(20, { 3: '2026-02-29 10:00:00' }),
    row(21, { 4: '-800.00', 5: '36.255' }),
    row(22, { 6: '' }),
    row(23, { 2: '=1+1' }),
  ]
  await choose(page, [[`repayment_12月 还款 (1).txt`, fileOf([...rows(9), ...bad, ...rows(3, 9)])]])
  await heading(page, '已接收 12 行，4 行未接收')
  await page.getByText('均已存证').waitFor()
  assert.equal(await page.locator('.wrong').count(), 5)
  await page.getByText('该日期不存在').waitFor()
  await page.getByText('空', { exact: true }).waitFor()
  await checkPage(page, 'intake-refused')
  for (const width of [768, 390]) {
    await page.setViewportSize({ width, height: 900 })
    await checkPage(page, `intake-refused-${width}`)
  }

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: '下载这 4 行' }).click(),
  ])
  assert.equal(download.suggestedFilename(), 'repayment_12月 还款 (1)-待改.xlsx')
  const mended = editWorkbook(await download.path(), {
    '2026-02-29': '2026-02-28',
    '-800.00': '800.00',
    36.255: '36.25',
    '=1+1': 'JJ-1',
    '"2" t="inlineStr"><is><t xml:space="preserve"><': '"2" t="inlineStr"><is><t>0.00<',
  })
  await choose(page, [['改好了.xlsx', mended]], 'mended')
  await heading(page, '4 行全部接收')
  await page.getByRole('link', { name: '修改自上一批次' }).click()
  await heading(page, '已接收 12 行，4 行未接收')
})

test('control totals agree only with a file that was read whole, and with its sum', async () => {
  const page = await openDesk()
  await choose(page, [['repayment_totals.txt', fileOf(rows(2, 60))]])
  await page.locator('.strip').waitFor()
  const stripWith = async (change) => {
    await page.route('**/api/intake/batches/*', async (route) => {
      const answer = await route.fetch()
      const json = { ...(await answer.json()), rows: 2, state: 'read', ...change }
      return route.fulfill({ response: answer, json })
    })
    await page.reload()
    return page.locator('.control').innerText()
  }
  const control = { rows: 2, sum: '1600.00' }
  assert.match(await stripWith({ control }), /与文件一致/)
  assert.doesNotMatch(
    await stripWith({ control, rows: 1, state: 'broken_off' }),
    /一致/,
    'never says 「与文件一致」: the reading broke off before the last row',
  )
  assert.doesNotMatch(
    await stripWith({ control: { rows: 2, sum: null } }),
    /与文件一致/,
    'never says 「与文件一致」: the totals name rows and no sum',
  )
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

test('what is still being copied is left out, and said', async () => {
  const page = await openDesk()
  await choose(page, [['repayment_half.txt.filepart', fileOf(rows(1, 900))]])
  await page.getByText('未上传 repayment_half.txt.filepart').waitFor()
  await choose(page, [
    ['repayment_whole.txt', fileOf(rows(2, 900))],
    ['repayment_half.txt.part', fileOf(rows(1, 902))],
  ])
  await heading(page, '2 行全部接收')
  await page.getByText('未上传 repayment_half.txt.part').waitFor()
})

test('a row that was recorded and may be wrong is shown', async () => {
  const page = await openDesk()
  const spoilt = row(910, { 10: '62009900011007700' }) // as a spreadsheet leaves a long number
  await choose(page, [['repayment_notice.txt', fileOf([spoilt])]])
  await heading(page, '1 行全部接收')
  await page.getByRole('heading', { name: '已接收，请核对' }).waitFor()
  assert.equal(await page.locator('.noticed .wrong').innerText(), '62009900011007700')
  await checkPage(page, 'intake-noticed')
})

test('a table in another unit is shown before anything is recorded', async () => {
  const page = await openDesk()
  const decode = (text) => new TextDecoder('gb18030').decode(Buffer.from(text, 'latin1'))
  const lines = ['单位：万元', decode(sample[0]), decode(row(920, { 4: '0.10' })), '']
  const file = [['repayment_unit.txt', Buffer.from(lines.join('\n'))]]
  await choose(page, file)
  await page.getByRole('alertdialog').getByText('万元', { exact: true }).waitFor()
  await checkPage(page, 'intake-look')
  await page.getByRole('button', { name: '取消登记' }).click()
  await page.getByText('已取消登记，未接收任何数据').waitFor()
  assert.equal(await page.getByRole('row', { name: /repayment_unit/ }).count(), 0)
  await choose(page, file)
  await page.getByRole('button', { name: '确认与原文件相符并登记' }).click()
  await heading(page, '1 行全部接收')
  await page.getByText('1,000.00').waitFor()
  await checkPage(page, 'intake-read-as')
})

test('rows above the header row are named before and after the upload', async () => {
  const page = await openDesk()
  const sorted = Buffer.concat([Buffer.from(`${row(930)}\n`, 'latin1'), fileOf(rows(2, 931))])
  const named = '列名行上方有 1 行数据未读取（第 1 行）'
  await choose(page, [['repayment_sorted.txt', sorted]])
  await page.getByRole('alertdialog').getByText(named).waitFor()
  await page.getByRole('button', { name: '确认与原文件相符并登记' }).click()
  await heading(page, '已接收 2 行，1 行未接收')
  await page.getByText(named).waitFor()
  assert.equal(await page.getByText('未接收的行已删除').count(), 0)
  await checkPage(page, 'intake-skipped')
})

test('a large file is read while nobody looks, and the list tells of every way', async () => {
  const n = 12000
  const page = await openDesk()
  await choose(page, [['repayment_large.txt', fileOf(rows(n, 1000))]])
  await page.waitForURL(/intake\/\d+/)
  await page.getByText('可离开本页').waitFor()
  await checkPage(page, 'intake-running')
  await page.getByRole('link', { name: '待办事项' }).click()
  await page.getByRole('navigation', { name: '主菜单' }).getByRole('link', { name: '数据' }).click()
  const line = page.getByRole('row', { name: /repayment_large/ }).first()
  await line.getByText('已接收', { exact: true }).waitFor()
  assert.match(await line.innerText(), /12,000\s+12,000\s+0/)
  await page.getByText('命令提交').first().waitFor()
  for (const width of [1440, 768, 390]) {
    await page.setViewportSize({ width, height: 900 })
    await checkPage(page, `intake-${width}`)
  }
})

test('the command gives the same result, and a file that is known adds nothing', async () => {
  const page = await openDesk()
  const name = `repayment_${run}.txt`
  const content = fileOf([...rows(5, 20000), row(20009, { 4: '1,0' })])
  writeFileSync(`${tmpdir()}/${name}`, content)
  await choose(page, [[name, content]])
  await heading(page, '已接收 5 行，1 行未接收')
  const args = ['submit', '--socket', `${FOLDER}/bank/bank.sock`, `${tmpdir()}/${name}`]
  let said
  try {
    said = execFileSync(process.env.GUZHENG, args, { encoding: 'utf8' })
  } catch (refused) {
    said = refused.stdout // rows were refused, which is its status
  }
  const { call } = await openCalls()
  const [last, first] = (await call('intake/batches')).batches
  assert.deepEqual(
    [last.door, last.state, last.repeated, last.refused],
    ['command', 'read_again', 5, 1],
    said,
  )
  const told = async (id) => (await call(`intake/batches/${id}/rows`)).rows
  assert.deepEqual(await told(last.id), await told(first.id))
})

test('originals come along, and a refused file says its reason alone', async () => {
  const page = await openDesk()
  const contracts = samples.find((n) => n.startsWith('contract_'))
  const file = readFileSync(`${FOLDER}/batch/${contracts}`)
  const [, first] = file.toString('latin1').split('\n')
  const original = first.match(/files\/([^|]+\.pdf)/)[1]
  await choose(page, [
    [contracts, Buffer.from(file.toString('latin1').split('\n').slice(0, 2).join('\n'), 'latin1')],
    [original, readFileSync(`${FOLDER}/batch/files/${original}`)],
  ])
  await heading(page, '1 行此前均已接收，无新增')

  await page.goto(`${BANK}/intake`)
  await choose(page, [['还款.txt', fileOf(rows(1))]])
  await page.getByLabel('还款.txt').selectOption('drawdown')
  await page.getByRole('button', { name: '按此类型读取' }).click()
  await heading(page, '文件无法读取，未接收任何数据')
  assert.equal(await page.locator('table').count(), 0)
  await checkPage(page, 'intake-unreadable')

  await page.goto(`${BANK}/intake`)
  await choose(page, [[original, Buffer.from('%PDF-1.4')]])
  await page.getByText('所选文件均为原件').waitFor()
})

// --- what breaks off, and who may ----------------------------------------------------------------

const leftovers = () =>
  readdirSync(`${FOLDER}/bank/handed-in`, { recursive: true }).filter((n) => /\d$/.test(n))

test("a gateway's refusal is said as that", async () => {
  const page = await openDesk()
  await page.route('**/api/intake/files?*', (route) =>
    route.fulfill({ status: 413, contentType: 'text/html', body: '<html>413</html>' }),
  )
  await choose(page, [['repayment_gateway.txt', fileOf(rows(1, 920))]])
  await page.getByText('文件大小超过网关上限').waitFor()
})

test('an upload that breaks off leaves nothing', async () => {
  const { headers, call } = await openCalls()
  const { upload } = await call('intake/uploads', '{}')
  const before = (await call('intake/batches')).batches[0].id
  await new Promise((done) => {
    const url = `${BANK}/api/intake/files?upload=${upload}&part=rows&number=1`
    const sent = request(url, { method: 'POST', headers: { ...headers, 'Content-Length': 1e6 } })
    sent.on('error', done)
    sent.write(Buffer.alloc(400000, 'x'), () => setTimeout(() => sent.destroy(), 200))
    sent.on('close', done)
  })
  const batches = [{ number: 1, name: 'repayment_1.txt' }]
  const refused = await call('intake/batches', JSON.stringify({ upload, batches }))
  assert.equal(refused.status, 404)
  assert.equal((await call('intake/batches')).batches[0].id, before)
  assert.deepEqual(
    leftovers().filter((n) => n.startsWith(`${upload}/`)),
    [],
  )
})

test('only staff with the token of their page, and only their own uploads', async () => {
  const { headers, call } = await openCalls()
  const { upload } = await call('intake/uploads', '{}')
  const path = `${BANK}/api/intake/files?upload=${upload}&part=rows&number=1`
  const post = (h) => fetch(path, { method: 'POST', body: 'x', headers: h })
  assert.equal((await post({})).status, 401)
  assert.equal((await post({ Cookie: headers.Cookie })).status, 403)
  const wrong = await call(`intake/files?upload=../..&part=rows&number=1`, 'x')
  assert.deepEqual([wrong.status, wrong.detail], [404, '本次上传已过期：请重新选择文件'])
  const large = await call(`intake/files?upload=${upload}&part=control&number=1`, 'x'.repeat(5000))
  assert.equal(large.status, 413)
})
